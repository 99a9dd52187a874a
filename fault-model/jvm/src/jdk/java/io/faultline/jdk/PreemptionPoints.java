package io.faultline.jdk;

import java.util.UnsynchronizedObjects;

/// The hooks at which a simulated thread can be preempted. The `preemptEvery` setting inserts calls
/// to them into a program's bytecode and into the JDK's collections.
///
/// A call of a collection counts as one point, whatever happens inside it. If a preemption is due
/// there, it may be deferred to a point inside that same object, or to the call's return. So the
/// JDK's use of its own collections is never preempted, and the schedule does not depend on how
/// many points a call passes, which can vary with hash codes and caches.
///
/// The JDK calls this class while it boots, so it must not have a static initialiser.
public final class PreemptionPoints {

    /// The object inside which the running thread is about to be preempted, or null.
    private static Object deferredPreemptionTarget;

    /// The number of points in [#deferredPreemptionTarget] to pass first.
    private static int remainingPoints;

    private PreemptionPoints() {}

    /// Precedes an access to a field or array, a `synchronized` block or a call.
    ///
    /// @param site identifies the instruction
    public static void before(int site) {
        beforeCall(null, site);
    }

    /// Precedes a call whose receiver is known.
    public static void beforeCall(Object receiver, int site) {
        var scheduler = activeScheduler();
        if (scheduler == null) {
            return;
        }
        afterCall(); // The collection has called back, or has thrown an exception.
        if (scheduler.isPreemptionDue(site)) {
            var inner = UnsynchronizedObjects.backingObjectOf(receiver);
            int depth = inner == null ? -1 : scheduler.drawDeferralDepth();
            if (depth < 0) {
                scheduler.preempt();
            } else {
                deferredPreemptionTarget = inner;
                remainingPoints = depth;
            }
        }
    }

    /// Follows such a call, and performs a preemption that is still deferred.
    @SuppressWarnings("PMD.NonThreadSafeSingleton") // One thread runs at a time.
    public static void afterCall() {
        if (deferredPreemptionTarget != null) {
            var scheduler = activeScheduler();
            if (scheduler != null) {
                deferredPreemptionTarget = null;
                scheduler.preempt();
            }
        }
    }

    /// A point in a method of a JDK object. Every run executes it, so it must stay small enough to
    /// be inlined.
    @SuppressWarnings("PMD.CompareObjectsWithEquals")
    public static void inside(Object object) {
        if (object == deferredPreemptionTarget) {
            onPointInTarget();
        }
    }

    private static void onPointInTarget() {
        if (--remainingPoints < 0) {
            afterCall();
        }
    }

    /// Drops a deferred preemption, because its thread has stopped running.
    static void dropDeferredPreemption() {
        deferredPreemptionTarget = null;
    }

    /// Returns null where the JVM, and not the program, decides what is executed: in a JDK
    /// initialiser and while a class is loaded.
    static PreemptiveScheduler activeScheduler() {
        var jvm = ProgramThreads.jvm();
        return jvm == null || TimeSlice.isSuspended() ? null : jvm.scheduler();
    }
}
