package io.faultline.scenario.check;

import java.util.stream.Stream;

/// The libraries that only programs need, which the artifact `faultline-entities` leaves out.
final class ProgramLibraries {
    static final String MISSING_MESSAGE =
            "programs need libraries that the dependency faultline-entities leaves out; replace it"
                    + " with io.faultline:faultline-scenarios";

    private static final boolean ARE_MISSING =
            Stream.of(
                            "com/jayway/jsonpath/JsonPath.class",
                            "com/github/luben/zstd/Zstd.class")
                    .map(ProgramLibraries.class.getClassLoader()::getResource)
                    .allMatch(location -> location == null);

    private ProgramLibraries() {}

    /// False if a build excludes only one of them, because not every program needs both.
    static boolean areMissing() {
        return ARE_MISSING;
    }
}
