package io.faultline.model.runtime.patch;

import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_Throwable;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.Set;

/// Adds entry and exit hooks to the application methods that the JVM itself calls: static
/// initialisers, and the methods of class loaders. A virtual thread is pinned inside them, which
/// the scheduler must know. See `ClassInitialisers` and `ClassLoading` in `java.lang`.
final class UpcallHooks {

    static final ClassDesc CLASS_LOADING = ClassDesc.of("java.lang.ClassLoading");
    static final ClassDesc CLASS_INITIALISERS_CLASS = ClassDesc.of("java.lang.ClassInitialisers");
    static final MethodTypeDesc INITIALISER_HOOK_TYPE = MethodTypeDesc.of(CD_void, CD_Class);

    private static final ClassDesc LIMITATIONS_CLASS = ClassDesc.of("io.faultline.jdk.Limitations");
    private static final String LOAD_CLASS_SIGNATURE =
            "loadClass(Ljava/lang/String;)Ljava/lang/Class;";
    private static final Set<String> CLASS_LOADING_METHODS =
            Set.of(
                    LOAD_CLASS_SIGNATURE,
                    "loadClass(Ljava/lang/String;Z)Ljava/lang/Class;",
                    "findClass(Ljava/lang/String;)Ljava/lang/Class;");

    private UpcallHooks() {}

    /// Whether a method has the signature of one through which the JVM loads classes.
    static boolean isClassLoadingMethod(MethodModel method) {
        return !method.flags().has(AccessFlag.STATIC)
                && CLASS_LOADING_METHODS.contains(signature(method));
    }

    /// Whether a method has the signature that the JVM calls directly.
    static boolean isLoaderEntryPoint(MethodModel method) {
        return isClassLoadingMethod(method) && LOAD_CLASS_SIGNATURE.equals(signature(method));
    }

    private static String signature(MethodModel method) {
        return method.methodName().stringValue() + method.methodType().stringValue();
    }

    static CodeTransform classLoadingHooks() {
        return EntryExitTransform.of(
                TypeKind.INT,
                to -> to.invokestatic(CLASS_LOADING, "begin", MethodTypeDesc.of(CD_int)),
                to -> to.invokestatic(CLASS_LOADING, "end", MethodTypeDesc.of(CD_void, CD_int)));
    }

    static CodeTransform initialiserHooks(MethodModel method) {
        var type = method.parent().orElseThrow().thisClass();
        return EntryExitTransform.of(
                TypeKind.REFERENCE,
                to ->
                        to.ldc(type)
                                .dup()
                                .invokestatic(
                                        CLASS_INITIALISERS_CLASS, "begin", INITIALISER_HOOK_TYPE),
                to -> to.invokestatic(CLASS_INITIALISERS_CLASS, "end", INITIALISER_HOOK_TYPE),
                to ->
                        to.dup()
                                .invokestatic(
                                        LIMITATIONS_CLASS,
                                        "initialiserFailed",
                                        MethodTypeDesc.of(CD_void, CD_Throwable)));
    }
}
