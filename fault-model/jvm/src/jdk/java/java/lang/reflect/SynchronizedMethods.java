package java.lang.reflect;

/// Restores the `synchronized` modifier in reflection, for methods that instrumentation has
/// rewritten to use a `synchronized` block. The default `serialVersionUID` depends on the modifier.
/// `ProgramMethods` marks such methods with an annotation default value.
public final class SynchronizedMethods {

    private SynchronizedMethods() {}

    public static void restoreModifiers(Method... methods) {
        for (var method : methods) {
            if (method.annotationDefault != null && !Modifier.isAbstract(method.modifiers)) {
                method.annotationDefault = null;
                method.modifiers |= Modifier.SYNCHRONIZED;
            }
        }
    }
}
