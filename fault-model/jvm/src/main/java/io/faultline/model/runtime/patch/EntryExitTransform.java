package io.faultline.model.runtime.patch;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ReturnInstruction;
import java.util.function.Consumer;

/// A bytecode transform that wraps the body of a method in entry and exit hooks: `value = enter();
/// try { … } finally { exit(value); }`.
final class EntryExitTransform implements CodeTransform {

    private final TypeKind valueKind;
    private final Consumer<CodeBuilder> entryHook;
    private final Consumer<CodeBuilder> exitHook;
    private final Consumer<CodeBuilder> onException;
    private int valueSlot;
    private Label tryStart;

    private EntryExitTransform(
            TypeKind valueKind,
            Consumer<CodeBuilder> entryHook,
            Consumer<CodeBuilder> exitHook,
            Consumer<CodeBuilder> onException) {
        this.onException = onException;
        this.valueKind = valueKind;
        this.entryHook = entryHook;
        this.exitHook = exitHook;
    }

    /// @param enter leaves a value of the kind on the stack
    /// @param exit takes that value from the stack
    static CodeTransform of(
            TypeKind kind, Consumer<CodeBuilder> enter, Consumer<CodeBuilder> exit) {
        return of(kind, enter, exit, _ -> {});
    }

    /// @param thrown precedes the exit after an exception, which it finds and leaves on the stack
    static CodeTransform of(
            TypeKind kind,
            Consumer<CodeBuilder> enter,
            Consumer<CodeBuilder> exit,
            Consumer<CodeBuilder> thrown) {
        return CodeTransform.ofStateful(() -> new EntryExitTransform(kind, enter, exit, thrown));
    }

    @Override
    public void atStart(CodeBuilder to) {
        valueSlot = to.allocateLocal(valueKind);
        entryHook.accept(to);
        tryStart = to.storeLocal(valueKind, valueSlot).newBoundLabel();
    }

    @Override
    public void accept(CodeBuilder to, CodeElement element) {
        if (element instanceof ReturnInstruction) {
            exitHook.accept(to.loadLocal(valueKind, valueSlot));
        }
        to.with(element);
    }

    @Override
    public void atEnd(CodeBuilder to) {
        var end = to.newBoundLabel();
        to.exceptionCatchAll(tryStart, end, end);
        onException.accept(to);
        exitHook.accept(to.loadLocal(valueKind, valueSlot));
        to.athrow();
    }
}
