package io.faultline.toolchain;

import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Decides which files in a user's project can change without triggering a rebuild: version control
/// data, Faultline's scenarios and results, notes and editor backups. Every other file counts as an
/// input of the build, because a plugin can read anything.
///
/// @param scripts the text of all build files
public record UnwatchedFiles(String scripts) {

    /// Directories of other tools, which can also be among the sources.
    private static final Set<String> OF_TOOLS =
            Set.of(".git", ".hg", ".svn", ".idea", ".gradle", "node_modules");

    /// A directory with all files of one of these lists holds the results of a Faultline command.
    private static final List<List<String>> RESULTS =
            List.of(
                    List.of("scenario.resolved.yaml"),
                    List.of("plan.ndjson", "runs.ndjson"),
                    List.of("ascents.ndjson"),
                    List.of("shrunk.txt", "shrunk.yaml"),
                    List.of("explain.json", "explain.txt", "explain.html"));

    /// Notes and redirected output, if they are beside a build file.
    private static final List<String> NOTES = List.of(".md", ".txt", ".out", ".err", "junit.xml");

    /// The temporary files of editors and file managers.
    private static final List<String> TEMPORARY = List.of(".swp", "~", ".DS_Store");

    private static final FileMemo<Path, Boolean> SCENARIOS = new FileMemo<>();

    /// @param isSource whether it is below `src`, or below a directory that the build names
    static boolean hasDirectory(Path directory, boolean isSource) {
        var name = directory.getFileName().toString();
        if (OF_TOOLS.contains(name)) {
            return true;
        }
        if (ProjectBuild.isProject(directory) && !name.startsWith(".")) {
            return false;
        }
        return hasResults(directory) && !directory.getParent().endsWith("src/main")
                || !isSource
                        && (name.startsWith(".") && !name.equals(".mvn")
                                || name.equals("out")
                                || BuildTool.isOutput(directory));
    }

    public static boolean hasResults(Path directory) {
        return RESULTS.stream()
                .anyMatch(files -> files.stream().map(directory::resolve).allMatch(Files::exists));
    }

    /// @param isSource whether it is below `src`, or below a directory that the build names
    boolean hasFile(Path file, boolean isSource) {
        var name = file.getFileName().toString();
        boolean isNote =
                name.endsWith(".log")
                        || NOTES.stream().anyMatch(name::endsWith)
                                && ProjectBuild.isProject(file.getParent());
        return isScenario(file)
                || TEMPORARY.stream().anyMatch(name::endsWith)
                || isNote && !isSource && !isNamed(name);
    }

    private boolean isNamed(String name) {
        return scripts.contains(name)
                || scripts.contains("*" + name.substring(name.lastIndexOf('.')));
    }

    public static boolean isScenario(Path file) {
        return Stream.of(".yaml", ".yml", ".json").anyMatch(file.toString()::endsWith)
                && SCENARIOS.get(file, List.of(file), () -> declaresScenario(file));
    }

    private static boolean declaresScenario(Path file) {
        try {
            var text = Files.size(file) > FileFingerprint.LARGE ? "" : Files.readString(file);
            return text.contains("faultline/")
                    && new Load(LoadSettings.builder().setAllowDuplicateKeys(true).build())
                                    .loadFromString(text)
                            instanceof Map<?, ?> document
                    && document.get("apiVersion") instanceof String version
                    && version.startsWith("faultline/");
        } catch (IOException | YamlEngineException | StackOverflowError _) {
            return false;
        }
    }
}
