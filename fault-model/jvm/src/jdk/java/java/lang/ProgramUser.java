package java.lang;

import io.faultline.jdk.InPlaceOf;

import jdk.internal.misc.Unsafe;

/// Reports a fixed Unix user to simulated programs through `UnixLoginModule`, which Hadoop uses to
/// log in.
public final class ProgramUser {

    private static final String UNIX_SYSTEM_CLASS_NAME = "com.sun.security.auth.module.UnixSystem";

    /// The uid and gid, matching the output of the built-in `id` command.
    private static final long USER_ID = 1000;

    private ProgramUser() {}

    /// The library only has the function that [#getUnixInfo] replaces.
    @InPlaceOf(value = System.class, in = UNIX_SYSTEM_CLASS_NAME, forPrograms = true)
    public static void loadLibrary(String name) {}

    @InPlaceOf(type = UNIX_SYSTEM_CLASS_NAME, forPrograms = true)
    public static void getUnixInfo(Object system) {
        var unsafe = Unsafe.getUnsafe();
        var type = system.getClass();
        while (!type.getName().equals(UNIX_SYSTEM_CLASS_NAME)) {
            type = type.getSuperclass();
        }
        unsafe.putReference(system, unsafe.objectFieldOffset(type, "username"), "user");
        unsafe.putLong(system, unsafe.objectFieldOffset(type, "uid"), USER_ID);
        unsafe.putLong(system, unsafe.objectFieldOffset(type, "gid"), USER_ID);
        unsafe.putReference(system, unsafe.objectFieldOffset(type, "groups"), new long[] {USER_ID});
    }
}
