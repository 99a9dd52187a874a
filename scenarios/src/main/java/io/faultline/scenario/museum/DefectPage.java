package io.faultline.scenario.museum;

import io.faultline.report.text.Quantity;

import java.util.stream.Collectors;

/// A page about a defect of a released program. Nothing runs for it: programs have to be downloaded
/// first, and a search takes a minute.
public record DefectPage(Defect defect) {

    /// It in Markdown.
    public String text() {
        var found = defect.found();
        var file = defect.file();
        return """
        # %s

        | | |
        |---|---|
        | Application | %s |
        | Release | %s |
        | Reported | %s |
        | Sources | %s |
        | Verdict | `%s` |

        %s

        ## Search results

        [%s](../examples/applications/%s) runs the unmodified application.

        | `./faultline search %s --seeds %s` | Failing seeds |
        |---|---|
        | default settings | %s; the first is seed %s, found in %s on two cores |
        | with `%s` | none |

        %s

        ## Required faults

        Seed %s fails with only %s:

        ```yaml
        faults:
        %s
        ```

        ## Causal chain

        ```
        %s
        ```

        ## Fix

        %s

        ## Try it

        | Command | Effect |
        |---|---|
        | `./faultline run %s --seed %s` | fails |
        | `./faultline run %s --seed %s%s` | passes |
        """
                .formatted(
                        defect.title(),
                        defect.system(),
                        defect.release(),
                        defect.date().orElse("no known report"),
                        defect.sources().stream()
                                .map(ExhibitPage::link)
                                .collect(Collectors.joining(", ")),
                        defect.verdict(),
                        defect.told().strip(),
                        defect.scenario().replaceFirst(".*/", ""),
                        defect.scenario(),
                        file,
                        found.seeds(),
                        found.failing(),
                        found.first(),
                        found.after(),
                        defect.options().strip(),
                        defect.rare().strip(),
                        found.first(),
                        Quantity.count(
                                defect.faults().lines().filter(it -> it.startsWith("-")).count(),
                                "fault"),
                        defect.faults().stripTrailing().indent(2).stripTrailing(),
                        defect.explained().stripTrailing(),
                        defect.helped().strip(),
                        file,
                        found.first(),
                        file,
                        found.first(),
                        defect.options());
    }
}
