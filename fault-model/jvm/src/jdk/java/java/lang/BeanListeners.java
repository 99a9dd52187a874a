package java.lang;

import io.faultline.jdk.InPlaceOf;
import io.faultline.jdk.SimulatedJvm;

import jdk.internal.misc.Unsafe;

import java.util.ArrayList;
import java.util.List;

/// Tracks the notification listeners that simulated programs add to the platform MXBeans, as
/// Micrometer does for garbage collections, and clears them when the process ends.
///
/// All processes share these beans, so a listener would keep its dead process in memory, with its
/// classes and its whole run.
public final class BeanListeners {

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final String LISTENER_FIELD = "listener";
    private static final List<String> LISTENER_INFO_FIELDS =
            List.of(LISTENER_FIELD, "filter", "handback");
    private static final List<Registration> REGISTRATIONS = new ArrayList<>();

    /// @param entry a `NotificationEmitterSupport.ListenerInfo`
    private record Registration(SimulatedJvm process, Object entry) {}

    private BeanListeners() {}

    /// Adds an entry to a bean's list, and drops those that [#release] has emptied.
    @InPlaceOf(
            value = List.class,
            in = "sun.management.NotificationEmitterSupport",
            forPrograms = true)
    public static boolean add(List<Object> entries, Object entry) {
        for (int i = entries.size() - 1; i >= 0; i--) {
            if (UNSAFE.getReference(entries.get(i), fieldOffset(entry, LISTENER_FIELD)) == null) {
                entries.remove(i);
            }
        }
        REGISTRATIONS.add(new Registration(ProgramThreads.jvm(), entry));
        return entries.add(entry);
    }

    /// Empties the entries of dead processes. The beans send no notifications in a worker.
    public static void release() {
        for (int i = REGISTRATIONS.size() - 1; i >= 0; i--) {
            if (REGISTRATIONS.get(i).process().hasTerminated()) {
                var entry = REGISTRATIONS.remove(i).entry();
                for (var field : LISTENER_INFO_FIELDS) {
                    UNSAFE.putReference(entry, fieldOffset(entry, field), null);
                }
            }
        }
    }

    private static long fieldOffset(Object entry, String field) {
        return UNSAFE.objectFieldOffset(entry.getClass(), field);
    }
}
