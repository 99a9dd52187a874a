package io.faultline.jdk;

/// Keeps identity hash codes deterministic under a debugger, by hiding those that it assigns.
///
/// JVMTI hashes every object that a debugger sees. The header of the object then has a code from
/// the JVM, where [HashCodes] would later have stored one from the program's seed. The header
/// cannot be overwritten, since JVMTI finds the object by that code.
///
/// So a JVM that is debugged assigns the codes 1, 2, 3 and so on (`-XX:hashCode=3`), and this table
/// maps each of them to the code that Java code sees. A code that is not in the table yet was
/// assigned for the debugger.
final class DebuggerHashCodes {

    /// The table needs no lock: each entry belongs to one object.
    private static final int[] VISIBLE_CODES = new int[1 << 22];

    private DebuggerHashCodes() {}

    /// Keeps all the codes that the JVM has assigned so far.
    static void keepAssignedCodesVisible() {
        int last = Math.min(System.identityHashCode(new Object()), VISIBLE_CODES.length - 1);
        for (int code = 1; code <= last; code++) {
            keepVisible(code);
        }
    }

    /// Keeps a code that was not assigned for the debugger.
    static void keepVisible(int stored) {
        if (isHidden(stored)) {
            VISIBLE_CODES[stored] = stored;
        }
    }

    /// Whether Java code must still see the object as one without a hash code.
    static boolean isHidden(int stored) {
        return stored < VISIBLE_CODES.length && VISIBLE_CODES[stored] == 0;
    }

    /// Sets the code that Java code sees instead of a hidden one.
    static void setVisibleCode(int stored, int visible) {
        VISIBLE_CODES[stored] = visible;
    }

    static int visibleCode(int stored) {
        return stored < VISIBLE_CODES.length ? VISIBLE_CODES[stored] : stored;
    }
}
