package java.lang;

import io.faultline.jdk.InPlaceOf;
import io.faultline.jdk.SimulatedJvm;

import jdk.internal.loader.BuiltinClassLoader;
import jdk.internal.misc.Unsafe;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/// Frees the memory that the leftover threads of a terminated simulated process retain.
///
/// The JVM keeps a strong reference to a thread that waits in `Object.wait` or for a monitor, and
/// so to everything that its program can reach.
public final class AbandonedThreads {

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();

    private AbandonedThreads() {}

    /// Interrupts the threads in `Object.wait`, which then park permanently at the end of that
    /// method, where the JVM no longer references them.
    ///
    /// @return whether no thread remains blocked on a monitor
    public static boolean release(Thread... threads) {
        for (var thread : threads) {
            var left = (VirtualThread) thread;
            if (left.state == VirtualThread.WAIT || left.state == VirtualThread.TIMED_WAIT) {
                left.timeoutTask = null; // A simulation event, and the run may continue.
                left.interrupt();
            }
        }
        return Stream.of(threads).noneMatch(AbandonedThreads::isBlockedOnMonitor);
    }

    private static boolean isBlockedOnMonitor(Thread thread) {
        return ((VirtualThread) thread).state == VirtualThread.BLOCKED;
    }

    /// Called by `Object.wait` when it was interrupted.
    @InPlaceOf(value = VirtualThread.class, in = "java.lang.Object")
    public static boolean getAndClearInterrupt(VirtualThread thread) {
        boolean wasInterrupted = thread.getAndClearInterrupt();
        while (thread.scheduler instanceof SimulatedJvm jvm && jvm.hasTerminated()) {
            LockSupport.park();
        }
        return wasInterrupted;
    }

    /// Clears the references held by threads that are permanently blocked on a monitor, and the
    /// static fields of their loaders' classes. The classes themselves stay loaded.
    public static void empty(Thread... threads) {
        for (var thread : threads) {
            if (isBlockedOnMonitor(thread)) {
                empty((VirtualThread) thread);
                empty(thread.getClass().getClassLoader());
            }
        }
    }

    /// Clears all threads of a program, and the static fields of the classes that they use.
    public static void clearThreadsAndStatics(List<Thread> threads, ClassLoader loader) {
        var loaders = new ArrayList<>(List.of(loader));
        for (var thread : threads) {
            if (thread.contextClassLoader != null && !loaders.contains(thread.contextClassLoader)) {
                loaders.add(thread.contextClassLoader);
            }
            empty((VirtualThread) thread);
        }
        loaders.forEach(AbandonedThreads::empty);
    }

    private static void empty(VirtualThread thread) {
        var next = thread.next;
        for (Class<?> type = thread.getClass(); type != null; type = type.getSuperclass()) {
            empty(type, thread);
        }
        thread.next = next; // The JVM has it in a list.
        thread.state = VirtualThread.TERMINATED;
    }

    private static void empty(ClassLoader first) {
        for (var loader = first;
                loader != null && !(loader instanceof BuiltinClassLoader);
                loader = loader.getParent()) {
            List.copyOf(loader.classes).forEach(type -> empty(type, null));
        }
    }

    private static Field[] declaredFields(Class<?> type) {
        try {
            return type.getDeclaredFields0(false);
        } catch (LinkageError e) {
            return new Field[0]; // A field's type is missing from the class path.
        }
    }

    /// Sets the reference fields that a class declares to null.
    ///
    /// @param object the instance to clear; null to clear the static fields
    private static void empty(Class<?> type, Object object) {
        if (object == null && UNSAFE.shouldBeInitialized(type)) {
            return;
        }
        for (var field : declaredFields(type)) {
            boolean isStatic = Modifier.isStatic(field.getModifiers());
            if (field.getType().isPrimitive() || isStatic != (object == null)) {
                continue;
            }
            if (isStatic) {
                UNSAFE.putReference(
                        UNSAFE.staticFieldBase(field), UNSAFE.staticFieldOffset(field), null);
            } else {
                UNSAFE.putReference(object, UNSAFE.objectFieldOffset(field), null);
            }
        }
    }
}
