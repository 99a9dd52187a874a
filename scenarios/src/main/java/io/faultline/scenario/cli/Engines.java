package io.faultline.scenario.cli;

import io.faultline.scenario.campaign.Engine;
import io.faultline.scenario.campaign.LocalEngine;
import io.faultline.scenario.campaign.RunRecord;
import io.faultline.scenario.campaign.Task;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;

import java.io.IOException;
import java.util.Iterator;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Consumer;

/// Where the runs of a campaign are made: shared by the commands that can leave this machine.
final class Engines {

    private static final String EMBEDDED = "embedded";

    @Option(
            names = "--engine",
            paramLabel = "embedded|spark",
            defaultValue = EMBEDDED,
            description =
                    "Where the runs execute: in this process (embedded) or on an Apache Spark"
                            + " cluster (spark). Default: embedded.")
    private String engine;

    @Option(
            names = "--master",
            paramLabel = "URL",
            description =
                    "With --engine spark: the master URL, as for spark-submit, such as"
                            + " spark://head:7077. Default: from the Spark configuration.")
    private String master;

    @Spec(Target.MIXEE)
    private CommandSpec spec;

    /// Runs are made elsewhere, while failures are shrunk here.
    private record Both(Engine there, LocalEngine here) implements Engine {

        @Override
        public void run(Iterator<Task> tasks, Consumer<RunRecord> records) {
            there.run(tasks, records);
        }

        @Override
        public void interrupt() {
            there.interrupt();
            here.interrupt();
        }

        @Override
        public void close() {
            there.close();
        }
    }

    /// Whether another program has to make the runs, since this one cannot reach them.
    boolean areElsewhere() {
        return engine.equals(SparkSubmit.ENGINE) && (provider().isEmpty() || !SparkSubmit.isOver());
    }

    /// Has that program run this command.
    ///
    /// @return its exit code
    int runElsewhere() throws IOException {
        var arguments = spec.root().commandLine().getParseResult().originalArgs();
        try {
            return new SparkSubmit(Optional.ofNullable(master)).run(arguments);
        } catch (IllegalArgumentException e) {
            throw new Misuse(e);
        }
    }

    /// The one that was chosen.
    ///
    /// @param here makes runs in this program, and ends with the chosen one
    Engine engine(Jobs jobs, LocalEngine here) {
        if (engine.equals(EMBEDDED)) {
            if (master != null) {
                throw new Misuse("--master requires --engine spark");
            }
            return here;
        }
        if (jobs.isLimited()) {
            throw new Misuse(
                    "--jobs applies only to local runs; set the number of cluster cores in the"
                            + " Spark configuration");
        }
        var provider =
                provider()
                        .orElseThrow(() ->
                                new Misuse(
                                        "--engine must be embedded or spark; got '%s'"
                                                .formatted(engine)));
        try {
            return new Both(provider.engine(Optional.ofNullable(master)), here);
        } catch (IllegalArgumentException e) {
            throw new Misuse(e);
        }
    }

    private Optional<Engine.Provider> provider() {
        return ServiceLoader.load(Engine.Provider.class, Engine.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .filter(it -> it.name().equals(engine))
                .findFirst();
    }
}
