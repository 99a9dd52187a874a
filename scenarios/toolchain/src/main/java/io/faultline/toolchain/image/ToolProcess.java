package io.faultline.toolchain.image;

import io.faultline.toolchain.BuildEnvironment;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// A running command of the user's, such as `docker` or a credential helper. Closing it ends the
/// process.
final class ToolProcess implements AutoCloseable {

    private static final int MAX_OUTPUT_BYTES = 1 << 20;

    private final Process process;
    private final FutureTask<byte[]> stderr;

    /// @param firstErrorLine the first line of the standard error
    record Result(boolean succeeded, byte[] output, String firstErrorLine) {}

    private ToolProcess(Process process) {
        this.process = process;
        stderr = readInBackground(process.getErrorStream());
    }

    static ToolProcess start(
            BuildEnvironment environment, Path program, String input, String... arguments)
            throws IOException {
        var command = Stream.concat(Stream.of(program.toString()), Stream.of(arguments)).toList();
        var tool =
                new ToolProcess(
                        environment
                                .processBuilder(command, Path.of("").toAbsolutePath())
                                .redirectErrorStream(false)
                                .start());
        try (var in = tool.process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException _) {
            // It has ended without reading, which its exit code reports.
        }
        return tool;
    }

    /// For output that is too long for a [Result].
    InputStream outputStream() {
        return process.getInputStream();
    }

    /// Reads the remaining output, and waits for the end.
    ///
    /// @throws IOException after the timeout
    Result awaitResult(Duration timeout) throws IOException {
        try {
            var output =
                    readInBackground(outputStream()).get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            int code = process.onExit().get(timeout.toMillis(), TimeUnit.MILLISECONDS).exitValue();
            var text =
                    new String(
                            stderr.get(timeout.toMillis(), TimeUnit.MILLISECONDS),
                            StandardCharsets.UTF_8);
            return new Result(
                    code == 0,
                    output,
                    text.strip().lines().findFirst().orElse("exit code " + code));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ImageException.interrupted();
        } catch (TimeoutException | ExecutionException e) {
            throw new IOException("no answer within " + timeout.toSeconds() + " s", e);
        }
    }

    private static FutureTask<byte[]> readInBackground(InputStream in) {
        var task =
                new FutureTask<>(() -> {
                    var start = in.readNBytes(MAX_OUTPUT_BYTES);
                    in.transferTo(OutputStream.nullOutputStream());
                    return start;
                });
        Thread.ofPlatform().daemon().name("image tool output").start(task);
        return task;
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
