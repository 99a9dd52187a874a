package io.faultline.toolchain.image;

import io.faultline.toolchain.BuildEnvironment;
import io.faultline.toolchain.Directories;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/// A store with its own project directory, cache and home directory.
final class StoreFixture {

    final Path root;
    final Path project;
    final ImageCache cache;
    final List<String> progress = new CopyOnWriteArrayList<>();
    final List<Duration> pauses = new CopyOnWriteArrayList<>();

    /// The `PATH` has only the scripts of a test, so that no real engine or helper runs.
    final Map<String, String> environment = new HashMap<>();

    ImageLimits limits = ImageLimits.DEFAULT;

    StoreFixture(Path root) throws IOException {
        this.root = root;
        project = Files.createDirectories(root.resolve("project"));
        cache = new ImageCache(root.resolve("cache"));
        environment.put("HOME", root.resolve("home").toString());
        environment.put("PATH", root.resolve("bin").toString());
    }

    /// Writes a file below the root.
    Path write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        return Files.writeString(root.resolve(path), text);
    }

    /// Puts a shell script on the `PATH`.
    void install(String command, String script) throws IOException {
        ImageCache.setPermissions(
                write("bin/" + command, "#!/bin/sh\n" + script + "\n"), "rwx------");
    }

    Path lockFile() {
        return project.resolve("faultline.lock");
    }

    ImageStore store() {
        return new ImageStore(
                lockFile(),
                progress::add,
                new BuildEnvironment(environment),
                cache,
                limits,
                pauses::add);
    }

    Image resolve(String reference) {
        return store().resolve(reference);
    }

    Image load(byte[] archive) throws IOException {
        Files.write(project.resolve("app.tar"), archive);
        return resolve("app.tar");
    }

    Image load(TestLayer... layers) throws IOException {
        var image = new TestImage();
        Stream.of(layers).forEach(image::layer);
        return load(TestImage.tar(image.dockerFiles()));
    }

    /// The files in the cache, except for locks.
    List<Path> cachedFiles() {
        return Directories.files(cache.directory()).stream()
                .filter(Files::isRegularFile)
                .filter(it -> !it.toString().endsWith(".lock"))
                .toList();
    }

    /// Each entry as `path/`, `path=content` or `path -> target`.
    static List<String> listing(Image image) throws IOException {
        var lines = new ArrayList<String>();
        for (var it : image.entries()) {
            lines.add(
                    it.path()
                            + switch (it.type()) {
                                case DIRECTORY -> "/";
                                case SYMLINK -> " -> " + it.target();
                                case FILE ->
                                        "="
                                                + Files.readString(
                                                        image.contentDirectory()
                                                                .resolve(it.target()));
                            });
        }
        return lines;
    }
}
