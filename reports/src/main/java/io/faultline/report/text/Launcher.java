package io.faultline.report.text;

import java.io.IOException;
import java.nio.file.Path;

/// The command `./faultline`, as it is written in a folder other than its own.
///
/// What is stored of a run names it as `./faultline`, wherever the run was started, so that equal
/// runs make equal files.
public final class Launcher {

    /// The system property that says in which folder it is; it is taken to be in the working folder
    /// if that is not set.
    public static final String HOME = "faultline.home";

    /// The system property that says by which name a shell finds it in every folder, if it does.
    public static final String COMMAND = "faultline.command";

    private static final String AT_HOME = "./faultline";

    private Launcher() {}

    /// A command that begins with `./faultline`, as it works in a folder.
    public static String in(Path folder, String command) throws IOException {
        var home = System.getProperty(HOME);
        if (home == null || !command.startsWith(AT_HOME + " ")) {
            return command;
        }
        var name = System.getProperty(COMMAND);
        if (name != null) {
            return name + command.substring(AT_HOME.length());
        }
        var way = way(folder, Path.of(home)).resolve("faultline").toString();
        return (way.equals("faultline") ? AT_HOME : ShellWords.quoted(way))
                + command.substring(AT_HOME.length());
    }

    /// A text whose lines `reproduce: ./faultline …` work in a folder.
    public static String reproducing(Path folder, String text) throws IOException {
        var reproduce = "reproduce: ";
        var command = AT_HOME + " ";
        return text.replace(reproduce + command, reproduce + in(folder, command));
    }

    /// The way from one folder to another, which is empty if they are the same.
    public static Path way(Path from, Path to) throws IOException {
        var start = from.toRealPath();
        var end = to.toRealPath();
        return start.getRoot().equals(end.getRoot()) ? start.relativize(end) : end;
    }
}
