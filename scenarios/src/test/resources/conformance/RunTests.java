import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// Runs the test classes that are its arguments, and prints a line of tab-separated fields for each
/// class and each result.
public final class RunTests implements TestExecutionListener {

    private static final PrintStream OUT = System.out;

    public static void main(String[] classes) throws Exception {
        copyResources();
        var discarded =
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        System.setOut(discarded);
        System.setErr(discarded);
        var launcher = LauncherFactory.create();
        for (var name : classes) {
            print("CLASS", name, "");
            try {
                var request =
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(name));
                launcher.execute(request.build(), new RunTests());
            } catch (RuntimeException | LinkageError e) {
                print("FAILED", name, describe(e));
            }
            Thread.interrupted();
        }
        print("END", "", "");
        System.exit(0);
    }

    /// The tests expect the layout of their Maven project in the working directory.
    private static void copyResources() throws Exception {
        var root =
                Path.of(RunTests.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        Files.createDirectories(Path.of("target"));
        for (var name : new String[] {"pom.xml", "LICENSE.txt", "NOTICE.txt"}) {
            Files.writeString(Path.of(name), name + " stands for the file of the project\n");
        }
        try (var files = Files.walk(root)) {
            for (var file : files.filter(Files::isRegularFile).sorted().toList()) {
                var top = root.relativize(file).getName(0).toString();
                if (!file.toString().endsWith(".class") || !top.matches("com|io|org")) {
                    copy(file, Path.of("src/test/resources").resolve(root.relativize(file)));
                }
            }
        }
    }

    private static void copy(Path file, Path to) throws IOException {
        Files.createDirectories(to.getParent());
        Files.write(to, Files.readAllBytes(file));
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (test.isTest() || result.getStatus() != TestExecutionResult.Status.SUCCESSFUL) {
            var detail = result.getThrowable().map(RunTests::describe).orElse("");
            print(result.getStatus().name(), test.getUniqueId(), detail);
        }
    }

    private static String describe(Throwable thrown) {
        var text = new StringBuilder();
        for (var cause = thrown; cause != null && text.length() < 1000; cause = cause.getCause()) {
            var line = cause.toString();
            text.append(line, 0, Math.min(line.length(), 300));
            var stack = cause.getStackTrace();
            text.append(stack.length == 0 ? "; " : " at " + stack[0] + "; ");
        }
        return text.toString();
    }

    private static void print(String kind, String name, String detail) {
        OUT.println("#\t" + kind + "\t" + printable(name) + "\t" + printable(detail));
    }

    private static String printable(String text) {
        return text.replaceAll("[^ -~]", "?");
    }
}
