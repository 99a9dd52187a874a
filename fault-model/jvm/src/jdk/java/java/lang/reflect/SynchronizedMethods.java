package java.lang.reflect;

/// Shows the `synchronized` modifier of a program's methods, which `ProgramMethods` has replaced
/// with a block and marked with a default value. The default `serialVersionUID` depends on it.
public final class SynchronizedMethods {

    private SynchronizedMethods() {}

    public static void restore(Method... methods) {
        for (var method : methods) {
            if (method.annotationDefault != null && !Modifier.isAbstract(method.modifiers)) {
                method.annotationDefault = null;
                method.modifiers |= Modifier.SYNCHRONIZED;
            }
        }
    }
}
