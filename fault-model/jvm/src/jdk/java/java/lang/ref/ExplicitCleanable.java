package java.lang.ref;

import io.faultline.jdk.InPlaceOf;

/// A replacement for some of the JDK's `Cleaner` actions in simulated programs. It runs only when
/// its object is closed, never when the object is garbage collected.
///
/// These actions stop the threads of an unreachable timer, executor or client. The JVM's cleaner
/// would wake a program's thread whenever the real garbage collector runs.
public final class ExplicitCleanable implements Cleaner.Cleanable {

    private final Runnable action;
    private boolean isCleaned;

    private ExplicitCleanable(Runnable action) {
        this.action = action;
    }

    @InPlaceOf(value = Cleaner.class, in = "java.util.Timer", forPrograms = true)
    @InPlaceOf(value = Cleaner.class, in = "java.util.concurrent.", forPrograms = true)
    @InPlaceOf(value = Cleaner.class, in = "jdk.internal.net.http.", forPrograms = true)
    @InPlaceOf(value = Cleaner.class, in = "com.sun.jndi.dns.", forPrograms = true)
    public static Cleaner.Cleanable register(Cleaner cleaner, Object object, Runnable action) {
        return new ExplicitCleanable(action);
    }

    @Override
    public void clean() {
        if (!isCleaned) {
            isCleaned = true;
            action.run();
        }
    }
}
