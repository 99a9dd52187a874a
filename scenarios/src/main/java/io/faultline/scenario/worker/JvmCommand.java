package io.faultline.scenario.worker;

import io.faultline.toolchain.BundledClasses;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// How a worker JVM starts. It gets this JVM's class path.
///
/// @param java the launcher
public record JvmCommand(Path java, List<String> options) {

    /// For a worker that runs only native programs or tools, and so needs no patched JDK.
    public static final JvmCommand WITHOUT_JDK_PATCH =
            of(
                    List.of(
                            "--add-exports=java.base/jdk.internal.vm=ALL-UNNAMED",
                            "--enable-native-access=ALL-UNNAMED",
                            "-XX:+UseSerialGC",
                            "-XX:TieredStopAtLevel=1",
                            "-Xlog:disable",
                            "-Xlog:all=error:stderr",
                            "-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir")));

    /// With the launcher of this JVM.
    public static JvmCommand of(List<String> options) {
        return new JvmCommand(Path.of(System.getProperty("java.home"), "bin", "java"), options);
    }

    public JvmCommand withOptions(List<String> more) {
        return new JvmCommand(java, Stream.concat(options.stream(), more.stream()).toList());
    }

    /// The command line, without a main class.
    public List<String> commandLine() {
        return Stream.of(List.of(java.toString()), options, List.of("-cp", classPath()))
                .flatMap(List::stream)
                .toList();
    }

    /// Faultline's own class path, however Faultline was started.
    private static String classPath() {
        var known = System.getProperty("java.class.path");
        return BundledClasses.jarOrDirectoryOf(JvmCommand.class)
                .map(own -> own + File.pathSeparator + known)
                .orElse(known);
    }
}
