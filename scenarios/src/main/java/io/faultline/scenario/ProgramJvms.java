package io.faultline.scenario;

import io.faultline.jdk.Jvm;
import io.faultline.model.jvm.PatchedJdk;
import io.faultline.scenario.format.Place;
import io.faultline.scenario.format.Problems;
import io.faultline.scenario.jvm.AbandonedJobException;
import io.faultline.scenario.jvm.Jvms;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/// The JVMs in which programs run: their JDK is in virtual time, and each makes one run at a time.
final class ProgramJvms {

    /// Started when the first program runs.
    private static Jvms all;

    private ProgramJvms() {}

    /// Whether this JVM is one of them.
    static boolean isHere() {
        return Jvm.class.getClassLoader() == null; // then it is a part of the JDK
    }

    /// Simulates a scenario in one of them.
    static Remains run(Scenario scenario, Run.Options options) {
        try {
            return (options.isFresh() ? all().fresh() : all())
                    .run(
                            RunJob.of(scenario, options),
                            options.watcher()::runs,
                            remains -> remains.failure().isEmpty() && !options.isFresh(),
                            remains -> remains.memory().isPresent());
        } catch (AbandonedJobException _) {
            return Remains.abandoned();
        }
    }

    private static synchronized Jvms all() {
        if (all == null) {
            all = new Jvms(() -> options(System.getProperty("os.name")));
        }
        return all;
    }

    /// The options of each.
    ///
    /// @param system the name of the operating system
    /// @throws ScenarioException if programs cannot run in virtual time on this machine
    static List<String> options(String system) {
        if (!system.equals("Linux")) {
            throw unable(
                    "programs run in virtual time on Linux, and not on %s; run this in a Linux container: docker run --rm --volume \"$PWD:/work\" faultline run FILE (docs/guide/install.md has its image)"
                            .formatted(system));
        }
        try {
            var patches = CacheEntry.of("jdk", PatchedJdk.key()).get(PatchedJdk::make);
            var options = new ArrayList<>(PatchedJdk.optionsFor(patches.toAbsolutePath()));
            options.add("-Xmx" + Runtime.getRuntime().maxMemory());
            options.add("-XX:+UseSerialGC");
            // Each start of a program has classes of its own, which rarely live long enough for
            // more.
            options.add("-XX:TieredStopAtLevel=1");
            // To find out which classes and code are garbage takes a look at all that is not, so
            // there should be much of them.
            options.add("-XX:MetaspaceSize=256m");
            options.add("-XX:ReservedCodeCacheSize=256m");
            options.add("-Xlog:disable");
            options.add("-Xlog:all=error:stderr");
            options.add("-Djava.awt.headless=true");
            return options;
        } catch (IllegalStateException e) {
            throw unable(e.getMessage());
        } catch (IOException e) {
            throw new UncheckedIOException("the JDK in which programs run cannot be made", e);
        }
    }

    private static ScenarioException unable(String why) {
        var problems = new Problems();
        problems.add(Place.whole("faultline"), why);
        return ScenarioException.invalid(problems);
    }
}
