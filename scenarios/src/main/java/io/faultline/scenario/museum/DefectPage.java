package io.faultline.scenario.museum;

import io.faultline.report.text.Quantity;

import java.util.stream.Collectors;

/// Renders the Markdown documentation page for a [Defect] in a released application. The page uses
/// only recorded text and runs no simulation, because the application would have to be downloaded
/// first and a search takes a minute.
public record DefectPage(Defect defect) {

    /// The page as Markdown.
    public String toMarkdown() {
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

        [%s](../examples/applications/%s) runs the unmodified application. Seed %s shows the defect:

        ```
        ./faultline search %s --seeds 1..%s
        ```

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
                                .map(IncidentPage::markdownLink)
                                .collect(Collectors.joining(", ")),
                        defect.verdict(),
                        defect.told().strip(),
                        defect.scenario().replaceFirst(".*/", ""),
                        defect.scenario(),
                        defect.seed(),
                        file,
                        defect.seed(),
                        defect.rare().strip(),
                        defect.seed(),
                        Quantity.count(
                                defect.faults().lines().filter(it -> it.startsWith("-")).count(),
                                "fault"),
                        defect.faults().stripTrailing().indent(2).stripTrailing(),
                        defect.explained().stripTrailing(),
                        defect.helped().strip(),
                        file,
                        defect.seed(),
                        file,
                        defect.seed(),
                        defect.fixOptions());
    }
}
