package io.faultline.jdk;

/// Has classes run in virtual time that a program does not load by the loader of its class path.
public interface ClassChanges {

    /// A class that calls what is in the place of the JDK's.
    ///
    /// @param type the class file
    byte[] apply(byte[] type);

    /// How the process was launched; null for an adapter, which has no command line.
    Launch launch();

    /// Null if no other process will use this loader.
    ClassReuse reuse();

    /// Whether the classes of the process have [guards][ClassReuse].
    default boolean isGuarded() {
        return reuse() != null && reuse().isGuarded();
    }
}
