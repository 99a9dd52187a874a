package io.faultline.model.runtime.patch;

import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.constant.ConstantDescs;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Splits the bytecode of a javac-compiled static initialiser into independent statements, so that
/// [Reinitialiser] can copy only those that set per-process fields.
///
/// A statement ends where the operand stack is empty, and no branch, exception handler or local
/// variable reaches across. In doubt, neighbouring statements stay together.
final class InitialiserStatements {

    private final List<CodeElement> elements;
    private final List<Instruction> instructions = new ArrayList<>();
    private final Map<Label, Integer> instructionIndexByLabel = new HashMap<>();

    /// The instructions that must stay with their predecessor.
    private final BitSet joinedToPrevious = new BitSet();

    InitialiserStatements(CodeModel code) {
        elements = code.elementList();
        for (var element : elements) {
            if (element instanceof Instruction instruction) {
                instructions.add(instruction);
            } else if (element instanceof LabelTarget target) {
                instructionIndexByLabel.put(target.label(), instructions.size());
            }
        }
        for (var handler : code.exceptionHandlers()) {
            joinedToPrevious.set(
                    instructionIndexByLabel.get(handler.tryStart()) + 1,
                    instructionIndexByLabel.get(handler.handler()) + 1);
        }
        for (int i = 0; i < instructions.size(); i++) {
            for (var target : jumpTargets(instructions.get(i))) {
                int at = instructionIndexByLabel.get(target);
                joinedToPrevious.set(Math.min(i, at) + 1, Math.max(i + 1, at));
            }
        }
        joinStatementsSharingLocals();
    }

    private static List<Label> jumpTargets(Instruction instruction) {
        return switch (instruction) {
            case BranchInstruction branch -> List.of(branch.target());
            case LookupSwitchInstruction choice ->
                    jumpTargets(choice.cases(), choice.defaultTarget());
            case TableSwitchInstruction choice ->
                    jumpTargets(choice.cases(), choice.defaultTarget());
            default -> List.of();
        };
    }

    private static List<Label> jumpTargets(List<SwitchCase> cases, Label otherwise) {
        var all = new ArrayList<>(List.of(otherwise));
        cases.forEach(it -> all.add(it.target()));
        return all;
    }

    /// Joins each load to the last store that always runs, or else to the first store.
    private void joinStatementsSharingLocals() {
        var conditional = (BitSet) joinedToPrevious.clone();
        var stores = new HashMap<Integer, Integer>();
        for (int i = 0; i < instructions.size(); i++) {
            if (instructions.get(i) instanceof StoreInstruction store
                    && !(conditional.get(i) && stores.containsKey(store.slot()))) {
                stores.put(store.slot(), i);
            } else if (instructions.get(i) instanceof LoadInstruction load) {
                joinedToPrevious.set(stores.getOrDefault(load.slot(), 0) + 1, i + 1);
            }
        }
    }

    /// Returns the code of the statements that have a matching instruction.
    List<CodeElement> statementsContaining(Predicate<Instruction> wanted) {
        var kept = new BitSet();
        int start = 0;
        for (int end = 1; end <= instructions.size(); end++) {
            if (end == instructions.size() || !joinedToPrevious.get(end) && emptiesStack(end - 1)) {
                kept.set(start, end, instructions.subList(start, end).stream().anyMatch(wanted));
                start = end;
            }
        }
        var code = new ArrayList<CodeElement>();
        int position = 0;
        for (var element : elements) {
            boolean isKept =
                    switch (element) {
                        case Instruction _ -> kept.get(position++);
                        case LineNumber _ -> kept.get(position);
                        case ExceptionCatch handler ->
                                kept.get(instructionIndexByLabel.get(handler.tryStart()));
                        default -> element instanceof LabelTarget;
                    };
            if (isKept) {
                code.add(element);
            }
        }
        return code;
    }

    private boolean emptiesStack(int position) {
        return switch (instructions.get(position)) {
            case InvokeInstruction call ->
                    call.typeSymbol().returnType().equals(ConstantDescs.CD_void)
                            && !call.name().equalsString(ConstantDescs.INIT_NAME);
            case BranchInstruction loop ->
                    loop.opcode() == Opcode.GOTO
                            && instructionIndexByLabel.get(loop.target()) < position;
            // Not in `a = b = c`.
            case Instruction it when it.opcode() == Opcode.PUTSTATIC -> !isDup(position - 1);
            // Not in the null check of `a::b`: dup, requireNonNull, pop.
            case Instruction it when it.opcode() == Opcode.POP ->
                    position >= 2
                            && instructions.get(position - 1) instanceof InvokeInstruction
                            && !isDup(position - 2);
            default -> false;
        };
    }

    private boolean isDup(int position) {
        var opcode = instructions.get(position).opcode();
        return opcode == Opcode.DUP || opcode == Opcode.DUP2;
    }
}
