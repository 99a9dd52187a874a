package io.faultline.scenario;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Reads the command lines of interpreters and launchers, such as `python3` and `npm run`.
final class Launchers {

    /// Their names and subcommands, without a version.
    private static final Set<String> NAMES =
            words(
                    "bash bun bundle deno dotnet env exec gunicorn java node nodejs npm npx perl"
                            + " php pnpm poetry pypy python ruby run sh uv uvicorn yarn");

    private static final Pattern VERSION_SUFFIX = Pattern.compile("[0-9.]+$");

    private static final Pattern OPTION_OR_VARIABLE = Pattern.compile("-.*|\\w+=\\S*");

    private Launchers() {}

    /// The word that names the script, class or executable that a command runs.
    static Optional<String> codeOf(List<String> command) {
        Set<String> options = Set.of();
        var rest = command.iterator();
        while (rest.hasNext()) {
            var word = rest.next();
            var name =
                    VERSION_SUFFIX
                            .matcher(word.substring(word.lastIndexOf('/') + 1))
                            .replaceFirst("");
            if (OPTION_OR_VARIABLE.matcher(word).matches()) {
                if (options.contains(word) && rest.hasNext()) {
                    rest.next();
                }
            } else if (NAMES.contains(name)) {
                options = optionsWithValue(name);
            } else {
                return Optional.of(word);
            }
        }
        return Optional.empty();
    }

    /// The common options whose value is a separate word and, unlike that of `-jar`, names no code.
    private static Set<String> optionsWithValue(String launcher) {
        return switch (launcher) {
            case "bash", "sh" -> words("-o -eo -euo");
            case "gunicorn" ->
                    words("-b --bind -w --workers -k --worker-class --threads -t --timeout");
            case "java" ->
                    words(
                            "-cp -classpath --class-path -p --module-path --add-modules --add-opens"
                                    + " --add-exports --add-reads --source --patch-module"
                                    + " --upgrade-module-path --enable-native-access");
            case "node", "nodejs" -> words("-r --require --import --loader --env-file");
            case "perl" -> words("-I");
            case "pypy", "python" -> words("-W -X");
            case "ruby" -> words("-I -r");
            case "uvicorn" -> words("--host --port --workers --log-level");
            default -> Set.of();
        };
    }

    private static Set<String> words(String text) {
        return Set.of(text.split(" "));
    }
}
