import net.sourceforge.pmd.PMDConfiguration;
import net.sourceforge.pmd.PmdAnalysis;
import net.sourceforge.pmd.lang.java.JavaLanguageModule;
import net.sourceforge.pmd.reporting.Report;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Build step that runs PMD on every Java file added since the first release, committed or not.
/// Older files are skipped, even if they were moved.
///
/// `./mvnw verify` runs it. The rules are in `lint.xml`.
class Lint {

    private static final String RELEASE = "2e2f852";

    public static void main(String[] args) throws Exception {
        if (Git.run(Map.of(), "cat-file", "-e", RELEASE + "^{commit}").isEmpty()) {
            System.out.println(
                    "lint: no file is checked, since new files cannot be told from old ones: Git"
                            + " has no commit "
                            + RELEASE
                            + " here");
            return;
        }
        Priority.lower();
        var mistakes = mistakes(check(added()));
        mistakes.forEach(System.err::println);
        System.exit(mistakes.isEmpty() ? 0 : 1);
    }

    private static Report check(List<Path> files) {
        var settings = new PMDConfiguration();
        settings.setDefaultLanguageVersion(JavaLanguageModule.getInstance().getVersion("25"));
        settings.setSourceEncoding(StandardCharsets.UTF_8);
        settings.setIgnoreIncrementalAnalysis(true);
        settings.addRuleSet(".mvn/lint.xml");
        try (var pmd = PmdAnalysis.create(settings)) {
            files.forEach(pmd.files()::addFile);
            return pmd.performAnalysisAndCollectReport();
        }
    }

    private static List<String> mistakes(Report report) {
        return Stream.of(
                        report.getConfigurationErrors().stream()
                                .map(error -> error.rule().getName() + ": " + error.issue()),
                        report.getProcessingErrors().stream()
                                .map(error ->
                                        error.getFileId().getOriginalPath()
                                                + ": "
                                                + error.getMsg()),
                        report.getViolations().stream()
                                .map(found ->
                                        "%s:%d: %s (%s)"
                                                .formatted(
                                                        found.getFileId().getOriginalPath(),
                                                        found.getBeginLine(),
                                                        found.getDescription(),
                                                        found.getRule().getName())))
                .flatMap(lines -> lines)
                .toList();
    }

    /// Returns the files that were not in the release under any name. Git detects moves only among
    /// tracked files, so untracked ones are first added to a temporary copy of the index.
    private static List<Path> added() throws IOException, InterruptedException {
        var index = Files.createTempFile("lint", ".index");
        try {
            Files.copy(
                    Path.of(
                            Git.run(Map.of(), "rev-parse", "--git-path", "index")
                                    .orElseThrow()
                                    .strip()),
                    index,
                    StandardCopyOption.REPLACE_EXISTING);
            var copy = Map.of("GIT_INDEX_FILE", index.toString());
            Git.run(copy, "add", "--intent-to-add", "*.java").orElseThrow();
            return Git.paths(
                            copy,
                            "diff",
                            "--name-only",
                            "--relative",
                            "-z",
                            "--diff-filter=A",
                            "--find-renames",
                            "-l0",
                            RELEASE,
                            "--",
                            "*.java")
                    .orElseThrow();
        } finally {
            Files.delete(index);
        }
    }
}
