package io.faultline.jdk;

import java.io.File;
import java.io.IOException;

/// Replaces the native methods of `java.util.prefs` for simulated programs, since they would open
/// files of the real machine.
public final class PreferenceFiles {

    private static final String PREFERENCES_CLASS = "java.util.prefs.FileSystemPreferences";

    private static final int ENOENT = 2;

    private PreferenceFiles() {}

    /// Creates the lock file. The lock is always granted: the JDK serialises the threads of one
    /// process itself.
    ///
    /// @return a handle, which is 0 on failure, and `errno`
    @InPlaceOf(type = PREFERENCES_CLASS, forPrograms = true)
    public static int[] lockFile0(String name, int permissions, boolean isShared) {
        var file = new File(name);
        try {
            boolean exists = file.exists() || !isShared && file.createNewFile();
            return exists ? new int[] {1, 0} : new int[] {0, ENOENT};
        } catch (IOException _) {
            return new int[] {0, ENOENT};
        }
    }

    @InPlaceOf(type = PREFERENCES_CLASS, forPrograms = true)
    public static int unlockFile0(int handle) {
        return 0;
    }

    /// Leaves the mode unchanged: a simulated host has one user.
    @InPlaceOf(type = PREFERENCES_CLASS, forPrograms = true)
    public static int chmod(String name, int permissions) {
        return new File(name).exists() ? 0 : ENOENT;
    }
}
