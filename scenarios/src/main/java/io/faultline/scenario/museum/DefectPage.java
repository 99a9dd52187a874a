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
        | Program | %s |
        | Release | %s |
        | Reported | %s |
        | Sources | %s |
        | Verdict | `%s` |

        %s

        ## What a search finds

        [%s](../examples/applications/%s) runs the program itself.

        | `./faultline search %s --seeds %s` | Seeds that fail |
        |---|---|
        | as it is | %s; the first one is %s, found in %s on two cores |
        | with `%s` | none |

        %s

        ## What it takes

        Seed %s fails with %s alone:

        ```yaml
        faults:
        %s
        ```

        ## Why

        ```
        %s
        ```

        ## What helps

        %s

        ## Try it

        | Command | Effect |
        |---|---|
        | `./faultline run %s --seed %s` | fails |
        | `./faultline run %s --seed %s%s` | holds |
        """
                .formatted(
                        defect.title(),
                        defect.system(),
                        defect.release(),
                        defect.date().orElse("no report of it is known"),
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
