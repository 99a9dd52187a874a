package io.faultline.spark;

import io.faultline.scenario.campaign.Engine;

import org.apache.spark.SparkConf;
import org.apache.spark.SparkContext;

import java.util.Optional;

/// The service provider behind `--engine spark`. It configures a Spark context for the given master
/// and returns a [SparkEngine] that executes simulation runs on that cluster.
public final class Spark implements Engine.Provider {

    private static final String MASTER = "spark.master";
    private static final String OPTIONS = "spark.executor.extraJavaOptions";

    @Override
    public String name() {
        return "spark";
    }

    @Override
    public Engine engine(Optional<String> master) {
        var settings = settings(new SparkConf());
        master.ifPresent(settings::setMaster);
        if (!settings.contains(MASTER)) {
            throw new IllegalArgumentException(
                    "--engine spark requires --master, such as spark://head:7077 or local[4]");
        }
        try {
            return new SparkEngine(new SparkContext(settings));
        } catch (Exception e) { // Scala does not declare any
            throw new IllegalArgumentException(
                    "cannot start Spark with the master "
                            + settings.get(MASTER)
                            + ": "
                            + SparkEngine.firstLine(e),
                    e);
        }
    }

    /// Adds the required JVM option, and defaults for the settings that the user left unset.
    private static SparkConf settings(SparkConf users) {
        var options = "--add-exports=java.base/jdk.internal.vm=ALL-UNNAMED";
        return users.setAppName("faultline")
                .set(OPTIONS, (users.get(OPTIONS, "") + " " + options).strip())
                .setIfMissing("spark.log.level", "WARN")
                // Results are written as they arrive and not kept in memory.
                .setIfMissing("spark.driver.maxResultSize", "0")
                // A machine may be lost more than once in a long campaign.
                .setIfMissing("spark.task.maxFailures", "8");
    }
}
