package io.faultline.scenario.store;

import io.faultline.report.Report;
import io.faultline.report.WholeFile;
import io.faultline.scenario.Run;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.ScenarioPathRewriter;
import io.faultline.scenario.ScenarioWriter;
import io.faultline.scenario.log.HostLogs;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Writes the results directory of one run, which `replay`, `explain`, `logs` and `compare` read.
public final class RunResults {

    private RunResults() {}

    /// @param scenario with its generated faults
    public static void write(Scenario scenario, Run run, Path directory) throws IOException {
        var result = run.result();
        Files.createDirectories(directory);
        Report.writeAll(
                result,
                directory,
                List.of(
                        () ->
                                HostLogs.write(
                                        result.trace(),
                                        run.remains().diskLosses(),
                                        result.entityDetails().isPresent(),
                                        directory),
                        () ->
                                WholeFile.write(
                                        directory.resolve(CampaignDirectory.Kind.SEARCH.planFile()),
                                        ScenarioPathRewriter.toRelative(
                                                directory, ScenarioWriter.write(scenario)))));
        var machine = run.remains().machine().map(MachineManifest::of);
        if (machine.isPresent()) {
            machine.get().write(directory);
        } else {
            Files.deleteIfExists(directory.resolve(MachineManifest.NAME));
        }
        if (run.failure().isPresent()) {
            var trace = new StringWriter();
            run.failure().get().printStackTrace(new PrintWriter(trace));
            WholeFile.write(directory.resolve("error.txt"), trace.toString());
        }
    }
}
