package io.faultline.jdk;

/// Has classes run in virtual time that a program does not load by the loader of its class path.
public interface ClassChanges {

    /// A class that calls what is in the place of the JDK's.
    ///
    /// @param type the class file
    byte[] apply(byte[] type);

    /// Whether this very array is a class of the class path that has been rewritten already.
    /// Libraries also define generated classes in the loader of the class path.
    boolean isRewritten(byte[] type);

    /// How the process was launched; null for an adapter, which has no command line.
    Launch launch();

    /// Null if no other process will use this loader.
    ClassReuse reuse();

    /// Whether the classes of the process have [guards][ClassReuse].
    default boolean isGuarded() {
        return reuse() != null && reuse().isGuarded();
    }
}
