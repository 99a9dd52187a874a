package io.faultline.toolchain.image;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Downloads and verifies the manifests and blobs of one image, by the OCI distribution
/// specification.
record RegistryClient(
        ImageReference image,
        RegistrySession session,
        Retries retries,
        ImageCache cache,
        Consumer<String> progress)
        implements Manifest.Source {

    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

    /// The manifest or index that the reference names.
    byte[] manifest() {
        var pin = image.digest();
        return manifest(
                pin.map(Digest::text).orElse(image.tag()),
                pin,
                pin.isPresent()
                        ? "%s does not have the digest %s; correct it, or delete its line in the lock file"
                                .formatted(image.registry(), pin.get())
                        : "%s has no %s:%s; check the name and the tag, or build the image"
                                .formatted(image.registry(), image.repository(), image.tag()));
    }

    @Override
    public byte[] manifest(Descriptor descriptor) {
        return manifest(
                descriptor.digest().text(),
                Optional.of(descriptor.digest()),
                missingPartMessage(descriptor));
    }

    private byte[] manifest(String name, Optional<Digest> expected, String missing) {
        return retries.run(
                image.registry(),
                () -> 0,
                () -> {
                    try (var response =
                            session.get(
                                    "manifests/" + name,
                                    Map.of("Accept", String.join(", ", Manifest.MEDIA_TYPES)),
                                    missing)) {
                        var content = ImageLimits.readDocument(response.body(), "the manifest");
                        if (content.length < response.connection().getContentLengthLong()) {
                            throw new EOFException();
                        }
                        checkMediaType(content, response.header("Content-Type").orElse(""));
                        var digest =
                                expected.or(() ->
                                        response.header("Docker-Content-Digest")
                                                .filter(Digest::isValid)
                                                .map(Digest::new));
                        if (digest.isPresent() && !digest.get().matches(content)) {
                            throw ImageException.damaged(
                                    "the manifest does not match its digest %s", digest.get());
                        }
                        return content;
                    }
                });
    }

    private static void checkMediaType(byte[] manifest, String contentType) {
        var served = contentType.split(";", 2)[0].strip();
        var declared = JsonValue.parse(manifest, "the manifest").get("mediaType").text();
        if (Manifest.MEDIA_TYPES.contains(served)
                && !declared.isEmpty()
                && !declared.equals(served)) {
            throw ImageException.damaged(
                    "the manifest has the type %s, but is served as %s", declared, served);
        }
    }

    /// Downloads the whole blob first, so that nothing unverified is unpacked.
    @Override
    public InputStream openBlob(Descriptor descriptor, String name) throws IOException {
        var download = new Download(descriptor, name, cache.openTemporaryFile());
        try {
            download.reportProgress();
            return retries.run(image.registry(), () -> download.receivedBytes, download::resume);
        } catch (RuntimeException e) {
            download.file.close();
            throw e;
        }
    }

    private String missingPartMessage(Descriptor descriptor) {
        return "%s lacks its part %s; push the image again"
                .formatted(image.registry(), descriptor.digest());
    }

    private final class Download {
        private final Descriptor blobDescriptor;
        private final String name;
        private final FileChannel file;
        private final MessageDigest hasher;
        private long receivedBytes;
        private long lastReportNanos;

        Download(Descriptor blobDescriptor, String name, FileChannel file) {
            this.blobDescriptor = blobDescriptor;
            this.name = name;
            this.file = file;
            hasher = blobDescriptor.digest().newHasher();
        }

        InputStream resume() throws IOException {
            boolean hasPart = receivedBytes > 0 && receivedBytes < blobDescriptor.size();
            try (var response =
                    session.get(
                            "blobs/" + blobDescriptor.digest(),
                            hasPart ? Map.of("Range", "bytes=" + receivedBytes + "-") : Map.of(),
                            missingPartMessage(blobDescriptor))) {
                if (!hasPart || response.status() != HttpURLConnection.HTTP_PARTIAL) {
                    receivedBytes = 0;
                    hasher.reset();
                }
                var body = response.body();
                var buffer = new byte[1 << 16];
                for (int count = body.read(buffer); count >= 0; count = body.read(buffer)) {
                    append(buffer, count);
                }
            }
            if (receivedBytes < blobDescriptor.size()) {
                throw new EOFException();
            }
            if (!blobDescriptor.digest().matches(hasher)) {
                throw blobDescriptor.mismatchError();
            }
            return Channels.newInputStream(file);
        }

        private void append(byte[] bytes, int count) {
            if (receivedBytes + count > blobDescriptor.size()) {
                throw blobDescriptor.mismatchError();
            }
            hasher.update(bytes, 0, count);
            try {
                for (var rest = ByteBuffer.wrap(bytes, 0, count); rest.hasRemaining(); ) {
                    receivedBytes += file.write(rest, receivedBytes);
                }
            } catch (IOException e) {
                // A full disk is no reason for another attempt.
                throw new UncheckedIOException(e);
            }
            if (System.nanoTime() - lastReportNanos > PROGRESS_INTERVAL.toNanos()) {
                reportProgress();
            }
        }

        void reportProgress() {
            lastReportNanos = System.nanoTime();
            progress.accept(
                    "pulling %s/%s: %s, %s%s"
                            .formatted(
                                    image.registry(),
                                    image.repository(),
                                    name,
                                    receivedBytes == 0
                                            ? ""
                                            : ImageLimits.formatSize(receivedBytes) + " of ",
                                    ImageLimits.formatSize(blobDescriptor.size())));
        }
    }
}
