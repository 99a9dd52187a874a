package io.faultline.report.text;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Rewrites suggested `./faultline …` commands so that they work from a given directory, using a
/// relative path to the launcher script or its name on the `PATH`.
///
/// JSON and text files always say `./faultline`, so that identical runs produce identical files.
public final class Launcher {

    /// The system property with the launcher's directory; default: the working directory.
    public static final String HOME_PROPERTY = "faultline.home";

    /// The system property with the launcher's name on the `PATH`, if it is there.
    public static final String COMMAND_PROPERTY = "faultline.command";

    private static final String LOCAL_LAUNCHER = "./faultline";

    private static final String RUN = LOCAL_LAUNCHER + " run ";

    /// Surrounds a file in a command whose path is relative to the page that shows it.
    public static final String FILE_MARK = "\0";

    private Launcher() {}

    /// The same arguments for another command; empty if the run is not repeated by `faultline run`.
    public static Optional<String> withCommand(String name, String replay) {
        return Optional.of(replay)
                .filter(it -> it.startsWith(RUN))
                .map(it -> LOCAL_LAUNCHER + " " + name + " " + it.substring(RUN.length()));
    }

    /// A command for a file that is no page.
    public static String asText(String command) {
        return command.contains(FILE_MARK)
                ? command.replace(FILE_MARK, "").replace(LOCAL_LAUNCHER, "faultline")
                        + "  # in the directory of this report"
                : command;
    }

    /// The values of `--set` in a command.
    public static List<String> settingsIn(String command) {
        var words = ShellWords.split(command);
        return IntStream.range(1, words.size())
                .filter(i -> words.get(i - 1).equals("--set"))
                .mapToObj(words::get)
                .toList();
    }

    /// The command that runs a scenario beside a page, with the class path of another command.
    public static String runBesidePage(String file, String replay) {
        var words = ShellWords.split(replay);
        int option = words.indexOf("--class-path");
        return RUN
                + FILE_MARK
                + file
                + FILE_MARK
                + (option < 0 ? "" : " " + ShellWords.joined(words.subList(option, option + 2)));
    }

    /// Rewrites a command to work where this one was started.
    public static String inWorkingDirectory(String command) {
        try {
            return in(Path.of(""), command);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Rewrites a command that begins with `./faultline` to work from a directory.
    public static String in(Path folder, String command) throws IOException {
        var home = System.getProperty(HOME_PROPERTY);
        var name = System.getProperty(COMMAND_PROPERTY);
        if (home == null && name == null || !command.startsWith(LOCAL_LAUNCHER + " ")) {
            return command;
        }
        if (name != null) {
            return name + command.substring(LOCAL_LAUNCHER.length());
        }
        var way = relativePath(folder, Path.of(home)).resolve("faultline").toString();
        return (way.equals("faultline") ? LOCAL_LAUNCHER : ShellWords.quoted(way))
                + command.substring(LOCAL_LAUNCHER.length());
    }

    /// Rewrites the `reproduce: ./faultline …` and `try: ./faultline …` lines of a text to work
    /// from a directory.
    public static String rewriteReproduceLines(Path folder, String text) throws IOException {
        var command = LOCAL_LAUNCHER + " ";
        var rewritten = in(folder, command);
        return text.replace("reproduce: " + command, "reproduce: " + rewritten)
                .replace("try: " + command, "try: " + rewritten);
    }

    /// Returns the path from one directory to another, which is empty if they are the same.
    public static Path relativePath(Path from, Path to) throws IOException {
        var start = from.toRealPath();
        var end = to.toRealPath();
        return start.getRoot().equals(end.getRoot()) ? start.relativize(end) : end;
    }
}
