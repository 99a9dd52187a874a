import static java.util.stream.Collectors.joining;

import io.faultline.scenario.cli.Main;

import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Locale;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A build step that gathers the distribution's files beside `faultline.jar`: the man page, shell
/// completion, an example scenario, and the libraries with their licences and notices.
///
/// It runs with the CLI's class path, and fails if a library has no licence.
class Extras {

    private static final Path MAIN_JAR = Path.of("../target/faultline.jar");

    private static final Pattern LICENCE =
            Pattern.compile("(?:.*/)?([^/]*(?:LICEN[CS]E|NOTICE)[^/]*)");

    /// Libraries whose jars have no licence; the texts are from their repositories.
    private static final Path FALLBACK_LICENCES = Path.of("licences");

    public static void main(String[] arguments) throws IOException {
        var folder = Path.of(arguments[0]);
        delete(folder); // libraries come and go
        Files.createDirectories(folder);
        Files.writeString(
                folder.resolve("completion.sh"), AutoComplete.bash("faultline", Main.commands()));
        Files.writeString(folder.resolve("faultline.1"), manual());
        writeExample(folder.resolve("example.yaml"));
        copyLibraries(folder);
    }

    /// Copies the jars that the manifest names. This module's own dependencies would differ from
    /// them, since Maven leaves out the optional ones and then selects other versions.
    private static void copyLibraries(Path folder) throws IOException {
        String classPath;
        try (var jar = new JarFile(MAIN_JAR.toFile())) {
            classPath = jar.getManifest().getMainAttributes().getValue("Class-Path");
        }
        Files.createDirectories(folder.resolve("lib"));
        var without = new ArrayList<String>();
        for (var entry : classPath.split(" ")) {
            var jar = Files.copy(MAIN_JAR.resolveSibling(entry), folder.resolve(entry));
            var library = jar.getFileName().toString().replaceFirst("(-\\d.*)?\\.jar$", "");
            if (!copyLicences(jar, folder.resolve("licences").resolve(library))
                    && !Files.isDirectory(FALLBACK_LICENCES.resolve(library))) {
                without.add(library);
            }
        }
        if (!without.isEmpty()) {
            System.err.println(
                    "no licence in the jars of "
                            + without
                            + ": put the texts of their repositories into a folder of that name in "
                            + FALLBACK_LICENCES.toAbsolutePath());
            System.exit(1);
        }
    }

    /// Writes a commented example scenario with `faultline init`.
    private static void writeExample(Path file) throws IOException {
        var said = new StringWriter();
        var out = new PrintWriter(said, true);
        int code =
                Main.run(
                        out,
                        out,
                        "init",
                        file.toString(),
                        "--shards=12",
                        "--machines=6",
                        "--zones=3");
        if (code != 0) {
            throw new IOException("there is no example: " + said);
        }
        // Remove the build path, so that the archive is reproducible.
        Files.writeString(
                file,
                Files.readString(file).replace(file.toString(), file.getFileName().toString()));
    }

    private static void delete(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (var files = Files.walk(folder)) {
                for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    /// Generates the man page from the `--help` text of all commands.
    private static String manual() throws IOException {
        return ".TH FAULTLINE 1\n.SH NAME\n"
                + "faultline \\- a deterministic simulator for testing distributed systems\n"
                + commands(Main.commands()).map(Extras::section).collect(joining())
                + ".SH ENVIRONMENT\n"
                + verbatim(variables());
    }

    private static Stream<CommandLine> commands(CommandLine command) {
        return Stream.concat(
                Stream.of(command),
                command.getSubcommands().values().stream().flatMap(Extras::commands));
    }

    private static String section(CommandLine command) {
        var name = command.getCommandSpec().qualifiedName().toUpperCase(Locale.ROOT);
        var help = command.getUsageMessage(Ansi.OFF).replace("./faultline", "faultline");
        return ".SH " + name + "\n" + verbatim(help);
    }

    /// Extracts the environment variables that the launcher script documents in its header.
    private static String variables() throws IOException {
        try (var lines = Files.lines(Path.of("../../faultline"))) {
            return lines.filter(line -> line.startsWith("#   FAULTLINE_"))
                    .map(line -> line.substring(4) + "\n")
                    .collect(joining());
        }
    }

    private static String verbatim(String text) {
        var escaped = text.replace("\\", "\\e").replace("-", "\\-");
        return ".nf\n" + escaped.replaceAll("(?m)^([.'])", "\\\\&$1").stripTrailing() + "\n.fi\n";
    }

    /// Copies the licence files out of a jar.
    ///
    /// @return whether the jar has any, or is one of Faultline's own
    private static boolean copyLicences(Path jar, Path folder) throws IOException {
        try (var file = new JarFile(jar.toFile())) {
            var found = false;
            for (var entry : file.stream().toList()) {
                var name = LICENCE.matcher(entry.getName());
                if (!entry.isDirectory() && name.matches()) {
                    Files.createDirectories(folder);
                    try (var text = file.getInputStream(entry)) {
                        Files.write(folder.resolve(name.group(1)), text.readAllBytes());
                    }
                    found = true;
                }
            }
            return found || file.getEntry("io/faultline/") != null;
        }
    }
}
