package io.faultline.scenario.program;

import io.faultline.linux.HostFileSystem;
import io.faultline.model.runtime.disk.FileTree;
import io.faultline.supervisor.file.ContainerRoot;
import io.faultline.supervisor.file.ContainerRoot.Entry;
import io.faultline.supervisor.file.ContainerRoot.Origin;
import io.faultline.supervisor.file.FileType;
import io.faultline.supervisor.file.Ownership;
import io.faultline.toolchain.image.Image;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// Builds the root file system of a container from its image, its mounts and its `files`.
final class ContainerLayout {
    /// What the engine provides instead of the image.
    private static final List<String> ENGINE_PROVIDED_PATHS =
            List.of(
                    "/dev",
                    "/proc",
                    "/sys",
                    "/etc/hosts",
                    "/etc/hostname",
                    "/etc/resolv.conf",
                    "/etc/mtab");

    /// By the IDs of the images; never iterated.
    private static final Map<String, ContainerRoot> ROOTS_BY_IMAGE_ID = new ConcurrentHashMap<>();

    private final ContainerRoot imageRoot;
    private final ContainerRoot root;

    ContainerLayout(Image source) {
        imageRoot = ROOTS_BY_IMAGE_ID.computeIfAbsent(source.id(), _ -> buildImageRoot(source));
        root = imageRoot.copy();
    }

    private static ContainerRoot buildImageRoot(Image source) {
        var entries = new TreeMap<String, Entry>();
        var contents = FileTree.canonicalPath(source.contentDirectory().toString());
        for (var it : source.entries()) {
            var type =
                    switch (it.type()) {
                        case DIRECTORY -> FileType.DIRECTORY;
                        case FILE -> FileType.REGULAR;
                        case SYMLINK -> FileType.LINK;
                    };
            entries.put(
                    it.path(),
                    new Entry(
                            type,
                            new Ownership(it.uid(), it.gid(), it.mode()),
                            TimeUnit.SECONDS.toNanos(it.modifiedTime()),
                            Origin.IMAGE,
                            type == FileType.REGULAR ? contents + "/" + it.target() : it.target()));
        }
        var index = new ContainerRoot(entries);
        ENGINE_PROVIDED_PATHS.forEach(index::remove);
        index.put("/dev", Entry.directory(Ownership.ROOT_OWNED_DIRECTORY));
        index.put(
                "/etc/mtab",
                new Entry(
                        FileType.LINK,
                        Ownership.WORLD_WRITABLE_DIRECTORY,
                        HostFileSystem.INITIAL_MTIME_NANOS,
                        Origin.IMAGE,
                        "/proc/mounts"));
        return index;
    }

    ContainerRoot root() {
        return root;
    }

    /// Mounts each volume over those of its ancestors. Of two with one target, the later one is
    /// visible.
    ///
    /// @param user owns the files of bind mounts, whose real owner must not reach a run
    void mount(List<Volume> volumes, ContainerUser user) {
        for (var volume :
                volumes.stream()
                        .sorted(Comparator.comparing(it -> Path.of(it.target()).getNameCount()))
                        .toList()) {
            var target = root.resolve(volume.target());
            if (volume.source().isEmpty()) {
                root.mountVolume(target, imageRoot);
            } else {
                root.remove(target);
                copyIntoContainer(
                        Path.of(volume.source().get()),
                        target,
                        user,
                        volume.isReadOnly() ? Origin.READ_ONLY : Origin.COPY);
                if (root.isDirectory(target)) {
                    root.markAsVolume(target);
                }
            }
        }
    }

    /// Adds the `files` of the program, and creates its working directory.
    void addProgramFiles(Optional<ProgramFiles> files, String directory, ContainerUser user) {
        var base = root.resolve(directory);
        if (!root.isDirectory(base)) {
            root.put(base, Entry.directory(Ownership.ROOT_OWNED_DIRECTORY));
        }
        files.flatMap(ProgramFiles::folder)
                .ifPresent(it -> copyContents(Path.of(it), base, user, Origin.COPY));
        files.map(ProgramFiles::texts)
                .orElse(Map.of())
                .forEach((name, text) ->
                        root.put(
                                root.resolve(name.startsWith("/") ? name : base + "/" + name),
                                new Entry(
                                        FileType.REGULAR,
                                        ownership(user, text.text().startsWith("#!")),
                                        HostFileSystem.INITIAL_MTIME_NANOS,
                                        Origin.TEXT,
                                        text.text())));
    }

    /// As with Docker, a missing source is an empty directory.
    private void copyIntoContainer(Path source, String target, ContainerUser user, Origin origin) {
        if (Files.isRegularFile(source)) {
            root.put(target, fileEntry(source, user, origin));
        } else if (Files.isDirectory(source) || Files.notExists(source)) {
            root.put(target, newEntry(FileType.DIRECTORY, ownership(user, true), origin, ""));
            if (Files.exists(source)) {
                copyContents(source, target, user, origin);
            }
        } else {
            throw new IllegalArgumentException(
                    "%s cannot be mounted, because it is no readable file or directory; remove the volume"
                            .formatted(source));
        }
    }

    private void copyContents(Path source, String target, ContainerUser user, Origin origin) {
        var files = new ProjectView(source).templateWithPackages();
        var prefix = "/".equals(target) ? "" : target;
        files.directories().stream()
                .filter(it -> !root.isDirectory(root.resolve(prefix + it)))
                .forEach(it ->
                        root.put(
                                root.resolve(prefix + it),
                                newEntry(FileType.DIRECTORY, ownership(user, true), origin, "")));
        files.files()
                .forEach(it ->
                        root.put(
                                root.resolve(prefix + it),
                                fileEntry(Path.of(files.source() + it), user, origin)));
        files.links()
                .forEach((name, link) ->
                        root.put(
                                root.resolve(prefix + name),
                                newEntry(
                                        FileType.LINK,
                                        Ownership.WORLD_WRITABLE_DIRECTORY,
                                        origin,
                                        link)));
    }

    /// Of the real permissions, only whether the owner may execute the file is the same in every
    /// checkout.
    private static Entry fileEntry(Path real, ContainerUser user, Origin origin) {
        try {
            var path = real.toRealPath();
            if (!Files.isReadable(path)) {
                throw new IllegalArgumentException(
                        "%s cannot be mounted, because it cannot be read; replace the bind mount by a named volume"
                                .formatted(real));
            }
            return newEntry(
                    FileType.REGULAR,
                    ownership(
                            user,
                            Files.getPosixFilePermissions(path)
                                    .contains(PosixFilePermission.OWNER_EXECUTE)),
                    origin,
                    path.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Ownership ownership(ContainerUser user, boolean isExecutable) {
        return new Ownership(
                user.uid(),
                user.gid(),
                isExecutable ? Ownership.EXECUTABLE_MODE : Ownership.DATA_FILE_MODE);
    }

    private static Entry newEntry(
            FileType type, Ownership ownership, Origin origin, String source) {
        return new Entry(type, ownership, HostFileSystem.INITIAL_MTIME_NANOS, origin, source);
    }
}
