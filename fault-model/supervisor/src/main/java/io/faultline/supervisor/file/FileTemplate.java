package io.faultline.supervisor.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/// A real directory tree that provides the initial files of a simulated host, like a container
/// image. Each file is copied only when a guest first opens or changes it, so unused files cost
/// nothing.
///
/// @param mountPoint the guest's name for `source`; empty for the root
/// @param directories their names as a guest sees them, parents first
/// @param files likewise
/// @param links the targets of symbolic links, by name
/// @param readOnly the directories that are never copied, and that guests cannot change
public record FileTemplate(
        Path source,
        String mountPoint,
        List<String> directories,
        List<String> files,
        Map<String, String> links,
        List<String> readOnly) {

    public static final FileTemplate EMPTY =
            new FileTemplate(Path.of(""), "", List.of(), List.of(), Map.of(), List.of());

    /// What a guest sees of a file or directory.
    public enum Access {
        HIDDEN,
        READ_ONLY,
        PRIVATE
    }

    /// The contents of a directory that stands for `/`.
    public static FileTemplate of(Path source) {
        return of(source, "", _ -> Access.PRIVATE);
    }

    /// @param source a canonical path
    /// @param access is asked for each entry of a private directory. Only a directory can be
    ///   read-only
    public static FileTemplate of(Path source, String mountPoint, Function<Path, Access> access) {
        var template =
                new FileTemplate(
                        source,
                        mountPoint,
                        new ArrayList<>(),
                        new ArrayList<>(),
                        new TreeMap<>(),
                        new ArrayList<>());
        if (!mountPoint.isEmpty()) {
            template.directories.add(mountPoint);
        }
        try {
            template.addDirectoryTree(source, access);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return template;
    }

    private void addDirectoryTree(Path directory, Function<Path, Access> access)
            throws IOException {
        List<Path> entries;
        try (var all = Files.list(directory)) {
            entries = all.sorted().toList();
        }
        for (var path : entries) {
            var wanted = access.apply(path);
            if (wanted == Access.HIDDEN) {
                continue;
            }
            var attributes =
                    Files.readAttributes(
                            path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            var name = mountPoint + "/" + source.relativize(path);
            if (attributes.isSymbolicLink()) {
                var target = Files.readSymbolicLink(path);
                links.put(
                        name,
                        target.startsWith(source)
                                ? mountPoint + "/" + source.relativize(target)
                                : target.toString());
            } else if (attributes.isRegularFile()) {
                files.add(name);
            } else if (attributes.isDirectory()) {
                directories.add(name);
                if (wanted == Access.READ_ONLY) {
                    readOnly.add(name);
                } else {
                    addDirectoryTree(path, access);
                }
            }
        }
    }

    /// The same with a link from the real name of the source, for files that contain that name.
    public FileTemplate withLinkFromRealPath() {
        if (source.startsWith(mountPoint)) {
            return this;
        }
        var all = new ArrayList<>(directories);
        for (int i = 1; i < source.getNameCount(); i++) {
            all.add("/" + source.subpath(0, i));
        }
        var more = new TreeMap<>(links);
        more.put(source.toString(), mountPoint);
        return new FileTemplate(source, mountPoint, all, files, more, readOnly);
    }

    Path realPath(String name) {
        return source.resolve(name.substring(mountPoint.length() + 1));
    }
}
