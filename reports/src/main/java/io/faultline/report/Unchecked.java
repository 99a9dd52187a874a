package io.faultline.report;

import java.io.IOException;
import java.io.UncheckedIOException;

/// Turns an [IOException] into an [UncheckedIOException]. Commons IO has the same only since 2.12,
/// and a user's project may pin an older release.

public final class Unchecked {

    /// Input or output with a result.
    @FunctionalInterface
    public interface Call<T> {
        T get() throws IOException;
    }

    /// Input or output without a result.
    @FunctionalInterface
    public interface Action {
        void run() throws IOException;
    }

    private Unchecked() {}

    public static <T> T get(Call<T> call) {
        try {
            return call.get();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void run(Action action) {
        try {
            action.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
