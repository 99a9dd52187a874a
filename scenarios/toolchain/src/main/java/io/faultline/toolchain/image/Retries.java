package io.faultline.toolchain.image;

import org.apache.commons.io.function.IOSupplier;

import java.io.IOException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Repeats a request to a registry after failures that may pass.
///
/// @param sleeper waits between attempts
record Retries(Consumer<Duration> sleeper, Consumer<String> progress) {

    private static final int MAX_ATTEMPTS = 4;
    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);
    private static final int TOO_MANY_REQUESTS = 429;
    private static final Set<Integer> RETRYABLE_STATUSES =
            Set.of(408, TOO_MANY_REQUESTS, 500, 502, 503, 504);

    private static final class Busy extends IOException {
        private final int status;
        private final Duration retryAfter;

        Busy(int status, Duration retryAfter) {
            super("HTTP status " + status);
            this.status = status;
            this.retryAfter = retryAfter;
        }
    }

    /// Fails the attempt if the status asks for another one.
    static void checkStatus(HttpRequests.Response response) throws IOException {
        if (RETRYABLE_STATUSES.contains(response.status())) {
            long seconds =
                    response.header("Retry-After")
                            .filter(it -> it.matches("\\d{1,9}"))
                            .map(Long::valueOf)
                            .orElse(0L);
            throw new Busy(response.status(), Duration.ofSeconds(seconds));
        }
    }

    static void sleep(Duration duration) {
        try {
            Thread.sleep(duration);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw ImageException.interrupted();
        }
    }

    /// @param received the bytes so far; an attempt that sets a new record starts the count again
    /// @param attempt throws an [IOException] only for a failure of the network or the server
    <T> T run(String registry, LongSupplier received, IOSupplier<T> attempt) {
        long record = 0;
        int failures = 0;
        while (true) {
            try {
                return attempt.get();
            } catch (IOException e) {
                failures = received.getAsLong() > record ? 1 : failures + 1;
                record = Math.max(record, received.getAsLong());
                var wait =
                        Duration.ofSeconds(
                                Math.max(
                                        1L << failures - 1,
                                        e instanceof Busy busy ? busy.retryAfter.toSeconds() : 0));
                if (failures == MAX_ATTEMPTS
                        || wait.compareTo(MAX_PAUSE) > 0
                        || e instanceof UnknownHostException
                        || isCertificateError(e)
                        || Thread.currentThread().isInterrupted()) {
                    throw giveUpError(registry, e);
                }
                progress.accept(
                        "%s has failed (%s); trying again in %s s"
                                .formatted(
                                        registry,
                                        ImageException.describeCause(e),
                                        wait.toSeconds()));
                sleeper.accept(wait);
            }
        }
    }

    private static boolean isCertificateError(IOException failure) {
        return failure.getCause() instanceof CertificateException;
    }

    private static ImageException giveUpError(String registry, IOException cause) {
        if (cause instanceof Busy busy && busy.status == TOO_MANY_REQUESTS) {
            return ImageException.of(
                    "%s limits the rate of pulls; run 'docker login %1$s', or try again later",
                    registry);
        }
        if (isCertificateError(cause)) {
            return ImageException.of(
                    "Java does not trust the certificate of %s; add its authority to the JDK's"
                            + " trust store with keytool, or pull the image with Docker or Podman",
                    registry);
        }
        return ImageException.of(
                "the request to %s has failed (%s); check the network and HTTPS_PROXY, or try again"
                        + " later",
                registry, ImageException.describeCause(cause));
    }
}
