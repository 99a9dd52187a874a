package io.faultline.scenario.guidance;

/// What the bytes tell about the writes of one route during the first start.
///
/// @param copies how many are known to have the bytes of another
/// @param checksumSum the same for the same writes in any order
/// @param isResumed whether a restart continued them, and no other write shows where
public record StartContent(int copies, long checksumSum, boolean isResumed) {
    static final StartContent NONE = new StartContent(0, 0, false);

    StartContent plus(StartContent other) {
        return new StartContent(
                copies + other.copies,
                checksumSum + other.checksumSum,
                isResumed || other.isResumed);
    }
}
