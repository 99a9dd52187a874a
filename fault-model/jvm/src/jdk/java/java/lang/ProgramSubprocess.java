package java.lang;

import io.faultline.jdk.InPlaceOf;
import io.faultline.jdk.Launch.CommandResult;
import io.faultline.jdk.Limitations;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// A mock subprocess of a simulated program, with predefined output and exit code. It has exited by
/// the time that `ProcessBuilder.start` returns, and does not read its standard input.
public final class ProgramSubprocess extends Process {

    private static final String ENOENT_MESSAGE =
            "Exec failed, error: 2 (No such file or directory) ";

    /// Subprocesses are numbered after their parent.
    private static final int PIDS_PER_PARENT = 30_000;

    private final InputStream stdout;
    private final InputStream stderr;
    private final int exitCode;
    private final long pid;

    private ProgramSubprocess(CommandResult result, Redirect[] redirects, boolean isMerged)
            throws IOException {
        var jvm = ProgramThreads.jvm();
        var output = isMerged ? result.stdout() + result.stderr() : result.stdout();
        stdout = redirectOutput(output, redirects == null ? Redirect.PIPE : redirects[1], false);
        stderr =
                isMerged
                        ? InputStream.nullInputStream()
                        : redirectOutput(
                                result.stderr(),
                                redirects == null ? Redirect.PIPE : redirects[2],
                                true);
        exitCode = result.exitCode();
        pid = jvm.pid() + 1 + jvm.nextHiddenClassNumber("subprocess") % PIDS_PER_PARENT;
    }

    /// Backs `ProcessBuilder.start` and `Runtime.exec`.
    @InPlaceOf(value = ProcessBuilder.class, forPrograms = true)
    public static Process start(ProcessBuilder builder, Redirect[] redirects) throws IOException {
        var launch = ProgramProcess.launch();
        if (launch == null) {
            return builder.start(redirects);
        }
        var command = List.copyOf(builder.command());
        var program = command.get(0);
        for (var word : command) {
            if (word.indexOf('\0') >= 0) {
                throw new IOException("invalid null character in command");
            }
        }
        var directory = builder.directory();
        try {
            if (redirects != null && redirects[0].file() != null) {
                new FileInputStream(redirects[0].file()).close();
            }
            var working = directory == null ? new File("/") : directory.getAbsoluteFile();
            if (!working.isDirectory()) {
                throw new IOException(ENOENT_MESSAGE);
            }
            var result = launch.run(command, working.getPath());
            if (result.isEmpty()) {
                throw Limitations.recordRefusal(
                        Limitations.Kind.CALL,
                        "starts '"
                                + program
                                + "', which its simulated host does not have; give its result in"
                                + " the program's setting 'commands'",
                        new IOException(ENOENT_MESSAGE));
            }
            return new ProgramSubprocess(result.get(), redirects, builder.redirectErrorStream());
        } catch (IOException e) {
            var where = directory == null ? "" : " (in directory \"" + directory + "\")";
            throw new IOException(
                    "Cannot run program \"" + program + "\"" + where + ": " + e.getMessage(), e);
        }
    }

    /// Sends output to where it is redirected, and returns what the parent can read.
    private static InputStream redirectOutput(String text, Redirect to, boolean isError)
            throws IOException {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        if (to.equals(Redirect.PIPE)) {
            return new ByteArrayInputStream(bytes);
        }
        if (to.equals(Redirect.INHERIT)) {
            ProgramThreads.jvm().print(bytes, isError);
        } else if (to.file() != null) {
            try (var out = new FileOutputStream(to.file(), to.append())) {
                out.write(bytes);
            }
        }
        return InputStream.nullInputStream();
    }

    @Override
    public OutputStream getOutputStream() {
        return OutputStream.nullOutputStream();
    }

    @Override
    public InputStream getInputStream() {
        return stdout;
    }

    @Override
    public InputStream getErrorStream() {
        return stderr;
    }

    @Override
    public int waitFor() {
        return exitCode;
    }

    @Override
    public int exitValue() {
        return exitCode;
    }

    @Override
    public void destroy() {
        // It has exited.
    }

    @Override
    public boolean supportsNormalTermination() {
        return true;
    }

    @Override
    public CompletableFuture<Process> onExit() {
        return CompletableFuture.completedFuture(this);
    }

    @Override
    public ProcessHandle toHandle() {
        return new ProcessHandleImpl(pid, 0);
    }

    @Override
    public String toString() {
        return "Process[pid=" + pid + ", exitValue=" + exitCode + "]";
    }
}
