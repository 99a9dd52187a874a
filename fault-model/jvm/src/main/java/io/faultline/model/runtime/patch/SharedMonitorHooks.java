package io.faultline.model.runtime.patch;

import static java.lang.constant.ConstantDescs.CD_Object;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.OptionalInt;

/// Rewrites each `synchronized` block of a program to pass its operand through
/// [io.faultline.jdk.SharedMonitors], so that simulated processes never lock the same JVM-wide
/// object, such as an interned string.
///
/// The JIT compilers accept a method only if each `monitorexit` has the very value of its
/// `monitorenter`. So the result replaces the local variable in which the block keeps its operand.
/// A block whose variable has any other use is left unchanged.
final class SharedMonitorHooks implements CodeTransform {

    private static final ClassDesc SHARED_MONITORS_CLASS =
            ClassDesc.of("io.faultline.jdk.SharedMonitors");
    private static final MethodTypeDesc HOOK_TYPE = MethodTypeDesc.of(CD_Object, CD_Object);

    private final CodeModel originalCode;

    /// The original instructions; read at the first `monitorenter`, since few methods have one.
    private List<Instruction> instructions;

    /// The index of the latest `monitorenter` among them.
    private int monitorEnterIndex = -1;

    /// @param originalCode the code before any transformation; none may add a `monitorenter`
    ///   earlier
    SharedMonitorHooks(CodeModel originalCode) {
        this.originalCode = originalCode;
    }

    @Override
    public void accept(CodeBuilder to, CodeElement element) {
        if (element instanceof MonitorInstruction it && it.opcode() == Opcode.MONITORENTER) {
            findNextMonitorEnter();
            monitorVariableSlot().stream()
                    .filter(this::isReadOnlyByMonitorExit)
                    .forEach(slot ->
                            to.invokestatic(SHARED_MONITORS_CLASS, "toEnter", HOOK_TYPE)
                                    .dup()
                                    .astore(slot));
        }
        to.with(element);
    }

    private void findNextMonitorEnter() {
        if (instructions == null) {
            instructions =
                    originalCode
                            .elementStream()
                            .filter(Instruction.class::isInstance)
                            .map(Instruction.class::cast)
                            .filter(it -> it.opcode() != Opcode.NOP)
                            .toList();
        }
        do {
            monitorEnterIndex++;
        } while (instructions.get(monitorEnterIndex).opcode() != Opcode.MONITORENTER);
    }

    /// javac and scalac emit `dup, astore` before the `monitorenter`, and kotlinc `astore, aload`.
    private OptionalInt monitorVariableSlot() {
        if (monitorEnterIndex < 2) {
            return OptionalInt.empty();
        }
        var first = instructions.get(monitorEnterIndex - 2);
        var second = instructions.get(monitorEnterIndex - 1);
        if (first.opcode() == Opcode.DUP && second instanceof StoreInstruction store) {
            return OptionalInt.of(store.slot());
        }
        return first instanceof StoreInstruction store
                        && second instanceof LoadInstruction load
                        && store.slot() == load.slot()
                ? OptionalInt.of(store.slot())
                : OptionalInt.empty();
    }

    /// Whether only `monitorexit` reads a variable until it is assigned again.
    private boolean isReadOnlyByMonitorExit(int slot) {
        for (int i = monitorEnterIndex + 1; i < instructions.size() - 1; i++) {
            if (instructions.get(i) instanceof StoreInstruction store && store.slot() == slot) {
                break;
            }
            if (instructions.get(i) instanceof LoadInstruction load
                    && load.slot() == slot
                    && instructions.get(i + 1).opcode() != Opcode.MONITOREXIT) {
                return false;
            }
        }
        return true;
    }
}
