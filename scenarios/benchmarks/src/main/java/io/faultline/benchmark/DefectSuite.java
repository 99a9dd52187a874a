package io.faultline.benchmark;

import io.faultline.model.Setting;
import io.faultline.scenario.format.Binder;
import io.faultline.scenario.format.Problems;
import io.faultline.scenario.format.YamlReader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The list of known bugs in released systems that the [DefectBenchmark] benchmark searches for,
/// read from a YAML file. Each has a scenario, and the settings that select a fixed version as a
/// control.
public record DefectSuite(@Setting("the defects") List<Entry> defects) {

    /// A defect of a released system.
    public record Entry(
            @Setting("the name of its row in the table") String name,
            @Setting("a scenario with random faults, relative to the suite's file") String scenario,
            @Setting("the settings that select the fixed release or configuration")
                    Map<String, String> control,
            @Setting("the check that the defect violates first; default: any")
                    Optional<String> check,
            @Setting("the URL of the public report") String report) {}

    static DefectSuite read(Path file) throws IOException {
        var name = file.toString();
        if (!Files.isRegularFile(file)) {
            throw new IOException(name + " does not exist; name the suite with --suite");
        }
        var problems = new Problems();
        return YamlReader.read(name, Files.readString(file), problems)
                .flatMap(yaml -> new Binder(problems).bind(DefectSuite.class, yaml, name))
                .orElseThrow(() -> new IOException(problems.sorted().getFirst().toString()));
    }
}
