package io.faultline.jdk;

import java.util.Arrays;
import java.util.concurrent.locks.ReentrantLock;

/// Holds a simulated process's private copies of the static JDK fields listed in
/// `per-process-statics.txt`.
///
/// Before the first access, the process runs the part of the static initialiser that sets them. As
/// in the JVM (JLS 12.4.2), other threads wait for it, recursive accesses do not, and a failure is
/// permanent.
public final class ProcessStatics {

    /// A field's value; or for a class null, the lock of its running initialiser, `TRUE` when that
    /// is done, or its failure.
    private Object[] slots = new Object[0];

    ProcessStatics() {
        // The slots grow on demand: most processes use few of them.
    }

    private static ProcessStatics current() {
        var jvm = ProgramThreads.jvm();
        return jvm == null ? null : Own.processStaticsOf(jvm);
    }

    private Object read(int slot) {
        return slot < slots.length ? slots[slot] : null;
    }

    private void write(int slot, Object value) {
        if (slot >= slots.length) {
            slots = Arrays.copyOf(slots, 2 * slot + 1);
        }
        slots[slot] = value;
    }

    /// Returns the calling process's value, or the JVM's outside a process.
    public static Object get(Object ofJvm, int slot) {
        var statics = current();
        return statics == null ? ofJvm : statics.read(slot);
    }

    /// Sets the calling process's value.
    ///
    /// @return false outside a process, where the caller sets the JVM's field
    public static boolean put(Object value, int slot) {
        var statics = current();
        if (statics != null) {
            statics.write(slot, value);
        }
        return statics != null;
    }

    /// Returns whether the caller must run a class's initialiser, and then call [#end] or [#fail].
    public static boolean begin(int slot) {
        var statics = current();
        return statics != null
                && !(statics.read(slot) instanceof Boolean)
                && statics.claimInitialiser(slot);
    }

    private boolean claimInitialiser(int slot) {
        if (read(slot) == null) {
            var lock = new ReentrantLock();
            lock.lock();
            write(slot, lock);
            return true;
        }
        if (read(slot) instanceof ReentrantLock running) {
            running.lock();
            running.unlock();
        }
        if (read(slot) instanceof Throwable failure) {
            var error = new NoClassDefFoundError("Could not initialize class");
            error.initCause(failure);
            throw error;
        }
        return false;
    }

    public static void end(int slot) {
        current().finishInitialiser(slot, Boolean.TRUE);
    }

    /// Records that an initialiser threw, and returns what its caller must throw.
    public static Throwable fail(Throwable thrown, int slot) {
        var error = thrown instanceof Error ? thrown : new ExceptionInInitializerError(thrown);
        current().finishInitialiser(slot, error);
        return error;
    }

    private void finishInitialiser(int slot, Object outcome) {
        var lock = (ReentrantLock) read(slot);
        write(slot, outcome);
        lock.unlock();
    }
}
