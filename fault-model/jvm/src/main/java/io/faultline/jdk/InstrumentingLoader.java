package io.faultline.jdk;

/// The view that the patched JDK has of a simulated program's class loader. The JDK uses it to
/// instrument classes that the program defines at run time, and to find the process's launch
/// settings and class reuse state.
public interface InstrumentingLoader {

    /// Instruments a class file so that it calls Faultline's replacements of JDK members.
    ///
    /// @param type the class file
    byte[] instrument(byte[] type);

    /// Whether this very array is a class of the class path that has been rewritten already.
    /// Libraries also define generated classes in the loader of the class path.
    boolean isAlreadyInstrumented(byte[] type);

    /// How the process was launched; null for an adapter, which has no command line.
    Launch launch();

    /// Null if no other process will use this loader.
    ClassReuse reuseCallbacks();

    /// Whether the classes of the process have [guards][ClassReuse].
    default boolean hasInitialisationGuards() {
        return reuseCallbacks() != null && reuseCallbacks().hasInitialisationGuards();
    }
}
