package io.faultline.report.verdict;

import java.util.Optional;
import java.util.stream.Stream;

/// The assertion types of the Antithesis SDK. Each specifies whether the assertion must be reached
/// and whether its condition must be true every time.
public enum AssertionType {
    /// Must be reached, and its condition must be true every time.
    ALWAYS("always"),
    /// Its condition must be true every time, but it need not be reached.
    ALWAYS_OR_UNREACHABLE("always"),
    /// Its condition must be true at least once.
    SOMETIMES("sometimes"),
    /// Must be reached.
    REACHABLE("reachable"),
    /// Must not be reached.
    UNREACHABLE("unreachable");

    private final String displayName;

    AssertionType(String displayName) {
        this.displayName = displayName;
    }

    /// Looks up a type by its name in the SDK, such as `AlwaysOrUnreachable`.
    static Optional<AssertionType> named(String name) {
        return Stream.of(values())
                .filter(demand -> demand.name().replace("_", "").equalsIgnoreCase(name))
                .findFirst();
    }

    /// The type that the fields `assert_type` and `must_hit` describe.
    static Optional<AssertionType> of(String type, boolean mustHit) {
        return switch (type) {
            case "always" -> Optional.of(mustHit ? ALWAYS : ALWAYS_OR_UNREACHABLE);
            case "sometimes" -> Optional.of(SOMETIMES);
            case "reachability" -> Optional.of(mustHit ? REACHABLE : UNREACHABLE);
            default -> Optional.empty();
        };
    }

    /// Whether a run that never reaches the assertion is inconclusive.
    boolean mustBeReached() {
        return this != ALWAYS_OR_UNREACHABLE && this != UNREACHABLE;
    }

    /// Whether a single false evaluation is a violation.
    boolean mustAlwaysHold() {
        return this != SOMETIMES;
    }

    @Override
    public String toString() {
        return displayName;
    }
}
