package io.faultline.toolchain.image;

import io.faultline.report.text.Printable;

import java.io.EOFException;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;
import java.util.stream.Stream;

/// An image cannot be fetched or unpacked. The message is one line with the cause and the remedy,
/// and never contains a credential.
public final class ImageException extends IllegalArgumentException {

    private static final int MAX_VALUE_LENGTH = 500;

    private ImageException(String message) {
        super(message);
    }

    /// @param values may come from an archive or a server, so they are shortened and lose their
    ///   control characters
    static ImageException of(String format, Object... values) {
        return new ImageException(
                format.formatted(Stream.of(values).map(ImageException::sanitise).toArray()));
    }

    /// The image violates its format, or differs from its digests.
    static ImageException damaged(String format, Object... values) {
        return of(format + "; build, save or copy the image again", values);
    }

    static ImageException interrupted() {
        return of("fetching it was interrupted; repeat the command");
    }

    /// The same failure with the name of its image.
    ImageException withReference(String reference) {
        return new ImageException(
                "cannot use the image '%s': %s".formatted(sanitise(reference), getMessage()));
    }

    static String describeCause(Exception failure) {
        return switch (failure) {
            case AccessDeniedException denied -> "permission denied for " + denied.getFile();
            case NoSuchFileException missing -> missing.getFile() + " does not exist";
            case UnknownHostException unknown -> "unknown host " + unknown.getMessage();
            case EOFException _ -> "unexpected end of data";
            default ->
                    Objects.requireNonNullElse(
                            failure.getMessage(), failure.getClass().getSimpleName());
        };
    }

    static String sanitise(Object value) {
        return Printable.truncate(String.valueOf(value), MAX_VALUE_LENGTH)
                .replaceAll("\\p{Cc}", "?");
    }
}
