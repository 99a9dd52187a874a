package io.faultline.scenario;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.util.Optional;
import java.util.function.Consumer;

/// A small change to one method of compiled code.
///
/// @param type the simple name of the class, with its package in front where there are several
/// @param method the name of the method, without what weaving makes of it
/// @param change what is done to it
record Mutation(String type, String method, Change change) {

    sealed interface Change {}

    /// The method does nothing but return a number, or true (1) or false (0), or nothing.
    record Returns(int value) implements Change {}

    /// Calls of a method are left out. In a chain of calls the chain goes on as if there were no
    /// such link; otherwise the answer is 0, false or null.
    record Skips(String callee) implements Change {}

    /// One constant of an enum in place of another.
    record Says(String constant, String insteadOf) implements Change {}

    /// Calls of one method of a class in place of another that takes and gives the same.
    record Calls(String callee, String insteadOf) implements Change {}

    /// One operator or comparison in place of another.
    record Swaps(Opcode operator, Opcode by) implements Change {}

    /// Weaving moves the code of an event into a method with the name of its class behind it.
    boolean isIn(MethodModel candidate) {
        var name = candidate.methodName().stringValue();
        var simpleName = type.substring(type.lastIndexOf('.') + 1);
        return name.equals(method) || name.equals(method + "$" + simpleName);
    }

    /// The code that replaces the whole method, if any.
    Optional<Consumer<CodeBuilder>> body(MethodModel original) {
        var returned = TypeKind.from(original.methodTypeSymbol().returnType());
        return change instanceof Returns(int value)
                ? Optional.of(code -> {
                    constant(code, returned, value);
                    code.return_(returned);
                })
                : Optional.empty();
    }

    /// The code that replaces an instruction of the method, if any.
    Optional<Consumer<CodeBuilder>> replacement(CodeElement element) {
        return switch (change) {
            case Skips(var callee)
                    when element instanceof InvokeInstruction call
                            && call.name().equalsString(callee) ->
                    Optional.of(code -> skip(code, call));
            case Says(var constant, var insteadOf)
                    when element instanceof FieldInstruction field
                            && field.opcode() == Opcode.GETSTATIC
                            && field.name().equalsString(insteadOf) ->
                    Optional.of(code ->
                            code.getstatic(field.owner().asSymbol(), constant, field.typeSymbol()));
            case Calls(var callee, var insteadOf)
                    when element instanceof InvokeInstruction call
                            && call.name().equalsString(insteadOf) ->
                    Optional.of(code ->
                            code.invoke(
                                    call.opcode(),
                                    call.owner().asSymbol(),
                                    callee,
                                    call.typeSymbol(),
                                    call.isInterface()));
            case Swaps(var operator, var by)
                    when element instanceof BranchInstruction branch
                            && branch.opcode() == operator ->
                    Optional.of(code -> code.branch(by, branch.target()));
            case Swaps(var operator, var by)
                    when element instanceof OperatorInstruction found
                            && found.opcode() == operator ->
                    Optional.of(code -> code.with(OperatorInstruction.of(by)));
            default -> Optional.empty();
        };
    }

    /// Takes the arguments off the stack, and leaves the receiver there if it will do for an
    /// answer.
    private static void skip(CodeBuilder code, InvokeInstruction call) {
        var signature = call.typeSymbol();
        for (var type : signature.parameterList().reversed()) {
            if (TypeKind.from(type).slotSize() == 2) {
                code.pop2();
            } else {
                code.pop();
            }
        }
        ClassEntry owner = call.owner();
        var answer = TypeKind.from(signature.returnType());
        boolean isStatic = call.opcode() == Opcode.INVOKESTATIC;
        if (!isStatic && owner.asSymbol().equals(signature.returnType())) {
            return;
        }
        if (!isStatic) {
            code.pop();
        }
        constant(code, answer, 0);
    }

    private static void constant(CodeBuilder code, TypeKind type, int value) {
        switch (type) {
            case VOID -> {}
            case REFERENCE -> code.aconst_null();
            case LONG -> code.loadConstant((long) value);
            case DOUBLE -> code.loadConstant((double) value);
            case FLOAT -> code.loadConstant((float) value);
            default -> code.loadConstant(value);
        }
    }
}
