package java.lang.ref;

import io.faultline.jdk.InPlaceOf;

/// The queue of a [Cleaner]. That of the JDK cleans up what programs have of the real machine, and
/// does so whenever it can.
@InPlaceOf(value = ReferenceQueue.class, in = "jdk.internal.ref.CleanerImpl")
public class CleanerQueue<T> extends ReferenceQueue<T> {

    private final boolean isOfProgram = ProgramThreads.isHere();

    boolean isOfProgram() {
        return isOfProgram;
    }
}
