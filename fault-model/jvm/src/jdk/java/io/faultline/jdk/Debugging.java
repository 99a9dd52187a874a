package io.faultline.jdk;

import jdk.internal.misc.VM;

/// Holds the flag that tells the patched JDK whether this JVM was started for a debugger.
public final class Debugging {

    /// Read from the saved properties, because the JDK needs it early during start-up.
    public static final boolean IS_ON = VM.getSavedProperty(GuestJvm.DEBUG_PROPERTY) != null;

    private Debugging() {}
}
