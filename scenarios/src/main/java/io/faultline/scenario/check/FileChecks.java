package io.faultline.scenario.check;

import io.faultline.scenario.Programs;
import io.faultline.scenario.format.Bindings;
import io.faultline.scenario.format.Problems;

import java.util.Set;

/// Validates the names under the `files` of programs, so that each program finds its files.
final class FileChecks extends ScenarioValidator {

    FileChecks(Bindings bindings, Problems problems) {
        super(bindings, problems);
    }

    @Override
    void checkFileNames() {
        programs()
                .ifPresent(programs ->
                        programs.programs().keySet().forEach(it -> checkFileNames(programs, it)));
    }

    private void checkFileNames(Programs programs, String program) {
        var settings = programs.resolvedSettings(program);
        var path = "programs." + program;
        for (var name : settings.files().map(it -> it.texts().keySet()).orElse(Set.of())) {
            settings.files()
                    .orElseThrow()
                    .validateName(name, settings)
                    .ifPresent(mistake ->
                            problems.add(
                                    bindings.at(path + ".files." + name + "#key", Object.class)
                                            .or(() -> bindings.at(path, Object.class))
                                            .orElseThrow()
                                            .place(),
                                    mistake));
        }
    }
}
