package io.faultline.toolchain.image;

import io.faultline.toolchain.BuildEnvironment;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Loads images from the user's Docker or Podman. It uses their command lines, which know the
/// user's contexts and sockets.
record EngineImages(
        BuildEnvironment environment,
        ImageCache cache,
        ImageLimits limits,
        Consumer<String> progress) {

    private static final List<String> ENGINE_COMMANDS = List.of("docker", "podman");
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(30);

    /// Empty if no running engine has the image.
    Optional<Image> find(String name) throws IOException {
        for (var engine :
                ENGINE_COMMANDS.stream()
                        .flatMap(it -> environment.findCommand(it).stream())
                        .toList()) {
            var id = findImageId(engine, name);
            if (id.isPresent()) {
                // With containerd's image store, the ID is the digest of an index.
                var key = "engine " + id.get();
                var known = cache.find(id.get()).or(() -> cache.findByKey(key));
                return Optional.of(
                        known.isPresent()
                                ? known.get()
                                : cache.rememberUnderKey(
                                        key, saveIntoCache(engine, name, id.get())));
            }
        }
        return Optional.empty();
    }

    private Optional<Digest> findImageId(Path engine, String name) {
        try (var tool =
                ToolProcess.start(
                        environment, engine, "", "image", "inspect", "--format", "{{.Id}}", name)) {
            var result = tool.awaitResult(COMMAND_TIMEOUT);
            var id = new String(result.output(), StandardCharsets.UTF_8).strip();
            // Podman omits the algorithm.
            return Optional.of(id.contains(":") ? id : "sha256:" + id)
                    .filter(it -> result.succeeded() && Digest.isValid(it))
                    .map(Digest::new);
        } catch (IOException e) {
            progress.accept(
                    "note: %s is skipped: %s".formatted(engine, ImageException.describeCause(e)));
            return Optional.empty();
        }
    }

    /// Saves by ID, because a build can move the name in the meantime.
    private Image saveIntoCache(Path engine, String name, Digest id) throws IOException {
        progress.accept("copying the image %s from %s".formatted(name, engine.getFileName()));
        try (var copy = cache.openTemporaryFile();
                var tool = ToolProcess.start(environment, engine, "", "image", "save", id.text())) {
            copy.transferFrom(Channels.newChannel(tool.outputStream()), 0, limits.maxBytes() + 1);
            limits.checkByteLimit(copy.size(), "the size of the saved image");
            var result = tool.awaitResult(COMMAND_TIMEOUT);
            if (!result.succeeded()) {
                throw ImageException.of(
                        "'%s image save' has failed (%s); check that this command works for the"
                                + " image",
                        engine.getFileName(), result.firstErrorLine());
            }
            return cache.unpackIfAbsent(
                    new ArchiveLayout(copy, limits).readImage(limits), limits, false, progress);
        }
    }
}
