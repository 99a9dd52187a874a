package io.faultline.report;

import io.faultline.report.text.Launcher;
import io.faultline.report.text.ShellWords;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;

/// `repro.txt`: how to repeat the run, and how to see that it was repeated. It is a shell script
/// that goes to where the run was started, and so works from any folder; its last line works by
/// itself in the folder of the file.
public record ReproNote() implements Report {

    @Override
    public Path write(Result result, Path folder) throws IOException {
        return WholeFile.write(folder.resolve("repro.txt"), of(result, folder, Path.of("")));
    }

    /// The content of the file.
    ///
    /// @param folder where the file will be
    /// @param working where the run was started
    static String of(Result result, Path folder, Path working) throws IOException {
        boolean isVacuous = result.conclusion().status() == Conclusion.Status.VACUOUS;
        var way = Launcher.relativePath(folder, working).toString();
        return String.format(
                Locale.ROOT,
                """
                # Reproduces a Faultline run. From any directory: sh PATH/TO/repro.txt
                # From this file's directory, the last line is enough.
                #
                # scenario     %s
                # seed         %d
                # fingerprint  %s
                # verdict      %s, exit code %d
                # version      %s
                #
                # The same version reproduces the run exactly, with the same fingerprint.

                cd -P "$(dirname "$0")" || exit
                (cd -P %s && %s)
                """,
                result.scenario(),
                result.seed(),
                result.fingerprint(),
                result.answerInWords(),
                result.conclusion().exitCode(),
                result.version(),
                way.isEmpty() ? "." : ShellWords.quoted(way),
                Launcher.in(
                        working,
                        Launcher.asText(result.replay()) + (isVacuous ? " --allow-vacuous" : "")));
    }
}
