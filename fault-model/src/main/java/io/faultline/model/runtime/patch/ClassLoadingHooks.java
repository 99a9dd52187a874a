package io.faultline.model.runtime.patch;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.Set;

/// Suspends the time slice while a program's own class loader loads a class.
///
/// The JVM decides when classes are loaded. Reflection, for example, loads parameter types in the
/// order of addresses in the symbol table, which differs between JVMs. If the loops of a loader
/// counted, that order would decide where a thread is preempted.
final class ClassLoadingHooks implements CodeTransform {

    private static final ClassDesc TIME_SLICE = ClassDesc.of("io.faultline.jdk.TimeSlice");
    private static final MethodTypeDesc SUSPEND = MethodTypeDesc.of(ConstantDescs.CD_int);
    private static final MethodTypeDesc RESUME =
            MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_int);
    private static final Set<String> LOADING_METHODS =
            Set.of(
                    "loadClass(Ljava/lang/String;)Ljava/lang/Class;",
                    "loadClass(Ljava/lang/String;Z)Ljava/lang/Class;",
                    "findClass(Ljava/lang/String;)Ljava/lang/Class;");

    private int savedSlice;
    private Label begin;

    /// Whether a method has the signature of one through which the JVM loads classes.
    static boolean appliesTo(MethodModel method) {
        return !method.flags().has(AccessFlag.STATIC)
                && LOADING_METHODS.contains(
                        method.methodName().stringValue() + method.methodType().stringValue());
    }

    @Override
    public void atStart(CodeBuilder to) {
        savedSlice = to.allocateLocal(TypeKind.INT);
        to.invokestatic(TIME_SLICE, "suspend", SUSPEND).istore(savedSlice);
        begin = to.newBoundLabel();
    }

    @Override
    public void accept(CodeBuilder to, CodeElement element) {
        if (element instanceof ReturnInstruction) {
            resume(to);
        }
        to.with(element);
    }

    @Override
    public void atEnd(CodeBuilder to) {
        var end = to.newBoundLabel();
        to.exceptionCatchAll(begin, end, end);
        resume(to);
        to.athrow();
    }

    private void resume(CodeBuilder to) {
        to.iload(savedSlice).invokestatic(TIME_SLICE, "resume", RESUME);
    }
}
