package io.faultline.scenario.conformance;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// The published test jar of a library.
///
/// @param testArtifact the artifact that has it under the classifier `testArtifact`
/// @param dependencies what the tests need besides JUnit
/// @param testClassPattern matches the names of the test classes that are run
record LibrarySuite(
        String name, String testArtifact, List<String> dependencies, Pattern testClassPattern) {

    private static final String JUNIT_PIONEER = "org.junit-pioneer:junit-pioneer:2.3.0";
    private static final String COMMONS_LANG = "org.apache.commons:commons-lang3:3.20.0";
    private static final String COMMONS_IO = "commons-io:commons-io:2.20.0";
    private static final String MOCKITO = "org.mockito:mockito-core:4.11.0";
    private static final String BYTE_BUDDY = "net.bytebuddy:byte-buddy:1.17.8";
    private static final String HAMCREST = "org.hamcrest:hamcrest:3.0";
    private static final String ASSERTJ = "org.assertj:assertj-core:3.27.7";
    private static final String NETTY = "4.1.130.Final";

    /// Each of these classes takes between ten seconds and several minutes on one of the two sides.
    private static final Set<String> SLOW_CLASSES =
            Set.of(
                    "AbstractFutureTest",
                    "AlignedPooledByteBufAllocatorTest",
                    "BCELifierTest",
                    "DurationFormatUtilsTest",
                    "ExtendedMessageFormatTest",
                    "FastDateParserTest",
                    "FastDateParser_TimeZoneStrategyTest",
                    "FastThreadLocalTest",
                    "ResourceLeakDetectorTest",
                    "AbstractFutureFallbackAtomicHelperTest",
                    "BloomFilterTest",
                    "CacheBuilderTest",
                    "EmptyCachesTest",
                    "HashingTest",
                    "FileUtilsListFilesTest",
                    "LockingVisitorsTest",
                    "PooledByteBufAllocatorTest",
                    "ReadAheadInputStreamTest",
                    "TestDefaultPooledObject",
                    "TestGenericKeyedObjectPool",
                    "TestPoolUtils",
                    "TestSoftRefOutOfMemory");

    static final List<LibrarySuite> ALL =
            List.of(
                    of(
                            "commons-lang",
                            COMMONS_LANG,
                            ".*Test",
                            COMMONS_LANG,
                            JUNIT_PIONEER,
                            BYTE_BUDDY,
                            MOCKITO,
                            "org.easymock:easymock:5.6.0",
                            "org.apache.commons:commons-text:1.14.0"),
                    of(
                            "commons-io",
                            COMMONS_IO,
                            ".*Test",
                            COMMONS_IO,
                            COMMONS_LANG,
                            JUNIT_PIONEER,
                            BYTE_BUDDY,
                            MOCKITO,
                            "com.google.jimfs:jimfs:1.3.1",
                            "commons-codec:commons-codec:1.19.0"),
                    of(
                            "commons-pool",
                            "org.apache.commons:commons-pool2:2.12.1",
                            ".*\\.Test\\w+",
                            "org.apache.commons:commons-pool2:2.12.1",
                            COMMONS_LANG,
                            HAMCREST,
                            "cglib:cglib:3.3.0"),
                    of(
                            "guava",
                            "com.google.guava:guava-tests:23.0",
                            ".*\\.(base|cache|concurrent|eventbus|hash|io|net|reflect)\\.\\w+Test",
                            "com.google.guava:guava-testlib:23.0",
                            "com.google.guava:guava:23.0",
                            "com.google.truth:truth:0.35",
                            "org.easymock:easymock:5.6.0",
                            "com.google.jimfs:jimfs:1.1",
                            BYTE_BUDDY,
                            MOCKITO),
                    of(
                            "netty-common",
                            "io.netty:netty-common:" + NETTY,
                            ".*Test",
                            "io.netty:netty-common:" + NETTY,
                            BYTE_BUDDY,
                            MOCKITO,
                            HAMCREST,
                            ASSERTJ,
                            "org.slf4j:slf4j-nop:1.7.36"),
                    of(
                            "netty-buffer",
                            "io.netty:netty-buffer:" + NETTY,
                            ".*Test",
                            "io.netty:netty-buffer:" + NETTY,
                            BYTE_BUDDY,
                            MOCKITO,
                            HAMCREST,
                            ASSERTJ),
                    of(
                            "bcel",
                            "org.apache.bcel:bcel:6.11.0",
                            ".*Test(Case)?",
                            "org.apache.bcel:bcel:6.11.0",
                            COMMONS_IO,
                            BYTE_BUDDY,
                            MOCKITO,
                            "commons-lang:commons-lang:2.6"),
                    of(
                            "jexl",
                            "org.apache.commons:commons-jexl3:3.5.0",
                            ".*Test",
                            "org.apache.commons:commons-jexl3:3.5.0",
                            COMMONS_LANG,
                            "com.google.code.gson:gson:2.13.2"));

    private static LibrarySuite of(
            String name, String tests, String classes, String... dependencies) {
        return new LibrarySuite(name, tests, List.of(dependencies), Pattern.compile(classes));
    }

    boolean includesClass(String name) {
        return testClassPattern.matcher(name).matches()
                && !SLOW_CLASSES.contains(name.substring(name.lastIndexOf('.') + 1));
    }

    @Override
    public String toString() {
        return name;
    }
}
