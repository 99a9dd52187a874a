package java.lang;

import jdk.internal.misc.Unsafe;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.Hidden;

import java.lang.reflect.Modifier;

/// Lets a thread wait in virtual time for a static initialiser that another thread is running (JLS
/// 12.4.2, step 2). The JVM would block the carrier, and with it the whole simulation.
///
/// The JDK calls this class while it boots, so it must not have a static initialiser.
public final class ClassInitialisers {

    /// The threads that wait inside an initialiser. Only while there is one can another thread find
    /// an initialiser running.
    private static int suspendedThreadCount;

    private ClassInitialisers() {}

    /// Begins each static initialiser of a program.
    @Hidden
    public static void begin(Class<?> type) {
        if (ProgramThreads.isHere()) {
            var gate = new OwnedLatch();
            gate.setOwner(Thread.currentThread());
            type.faultlineInitialiser = gate;
            PinnedMonitors.incrementPinCount();
        }
    }

    /// Ends each static initialiser of a program, whether it returns or throws.
    @Hidden
    public static void end(Class<?> type) {
        if (type.faultlineInitialiser instanceof OwnedLatch gate) {
            type.faultlineInitialiser = null;
            PinnedMonitors.decrementPinCount();
            gate.open();
        }
    }

    /// Counts a thread that starts (1) or stops (-1) waiting while it is pinned.
    public static void adjustPinnedWaiterCount(int change) {
        suspendedThreadCount += change;
    }

    /// Forgets the threads of processes that were killed while they waited.
    public static void forgetKilledWaiters() {
        suspendedThreadCount = 0;
    }

    /// Precedes everything that initialises a class.
    @Hidden
    @ForceInline
    public static void await(Class<?> type) {
        if (suspendedThreadCount != 0) {
            awaitRunning(type);
        }
    }

    @Hidden
    @DontInline
    private static void awaitRunning(Class<?> type) {
        while (ProgramThreads.isHere() && runningInitialiser(type) instanceof OwnedLatch gate) {
            gate.await(null);
        }
    }

    /// Returns the initialiser on another thread that a use of the class must wait for, or null.
    private static OwnedLatch runningInitialiser(Class<?> type) {
        if (type.faultlineInitialiser instanceof OwnedLatch gate) {
            return gate.owner() == Thread.currentThread() ? null : gate;
        }
        if (ProgramAgents.isSharedLoader(type.getClassLoader())
                || type.isInterface()
                || !Unsafe.getUnsafe().shouldBeInitialized(type)) {
            return null;
        }
        var parent = type.getSuperclass();
        var gate = parent == null ? null : runningInitialiser(parent);
        return gate == null ? runningInterfaceInitialiser(type) : gate;
    }

    /// A class initialises those of its interfaces that have instance methods with code.
    private static OwnedLatch runningInterfaceInitialiser(Class<?> type) {
        for (var implemented : type.getInterfaces0()) {
            var gate = runningInitialiser(implemented);
            if (gate == null || !hasConcreteInstanceMethod(implemented)) {
                gate = runningInterfaceInitialiser(implemented);
            }
            if (gate != null) {
                return gate;
            }
        }
        return null;
    }

    private static boolean hasConcreteInstanceMethod(Class<?> type) {
        for (var method : type.getDeclaredMethods0(false)) {
            if ((method.getModifiers() & (Modifier.STATIC | Modifier.ABSTRACT)) == 0) {
                return true;
            }
        }
        return false;
    }
}
