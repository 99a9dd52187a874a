package java.lang.ref;

import io.faultline.jdk.InPlaceOf;

/// The reference queue of a [Cleaner], which records whether a simulated program created it.
///
/// A program's cleaner runs only at deterministic collections. The JDK's own cleaner frees real
/// resources, and runs whenever the real garbage collector does.
@InPlaceOf(value = ReferenceQueue.class, in = "jdk.internal.ref.CleanerImpl")
public class CleanerQueue<T> extends ReferenceQueue<T> {

    private final boolean isCreatedByProgram = ProgramThreads.isHere();

    boolean isCreatedByProgram() {
        return isCreatedByProgram;
    }
}
