package io.faultline.scenario.junit;

import io.faultline.model.runtime.disk.FileTree;
import io.faultline.report.text.ShellWords;
import io.faultline.scenario.cli.Main;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;

/// One seed of a scenario file. It runs as `faultline run` does, so the verdict and the results are
/// the same as on the command line.
///
/// @param results the directory for the results, which are kept only if the run fails
record SeedRun(Path file, long seed, Path results) {

    /// @throws AssertionError unless all expectations held
    void assertExpectationsHold() throws IOException {
        deleteResults();
        var output = new StringWriter();
        var writer = new PrintWriter(output);
        int code =
                Main.run(
                        writer,
                        writer,
                        "run",
                        file.toAbsolutePath().toString(),
                        "--seed=" + seed,
                        "--out=" + results,
                        "--quiet",
                        "--no-color");
        if (code != 0) {
            throw new AssertionError(failureMessage(output.toString()));
        }
        deleteResults();
    }

    private void deleteResults() throws IOException {
        if (Files.isDirectory(results)) {
            FileTree.createOrClear(results);
            Files.delete(results);
        }
    }

    /// The user's project has no `./faultline`, so commands start with a [TestLauncher].
    private String failureMessage(String output) throws IOException {
        var launcher = TestLauncher.write(results);
        var text =
                "seed %s of %s: %s\n"
                        .formatted(
                                seed,
                                file,
                                output.strip().replace(": ./faultline ", ": " + launcher + " "));
        var directory = results.toAbsolutePath();
        var report = directory.resolve("report.html");
        return Files.exists(report)
                ? text
                        + "report: %s\nreplay: %s replay %s"
                                .formatted(
                                        report.toUri(),
                                        launcher,
                                        ShellWords.quoted(directory.toString()))
                : text;
    }
}
