package io.faultline.scenario.program;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/// Hashes the contents of the files that a build reads. Results, logs and scenario files in a
/// project's directory do not count, or every run would cause a build.
final class SourceDigest extends SimpleFileVisitor<Path> {

    /// Directories in which every file counts.
    private static final Set<String> SOURCES = Set.of("src", "gradle", ".mvn");

    private static final Set<String> OUTPUTS = Set.of("target", "build", "out", "node_modules");

    /// Files that count anywhere.
    private static final List<String> SUFFIXES =
            List.of(
                    Pom.NAME,
                    "gradle.properties",
                    "lombok.config",
                    ".gradle",
                    ".kts",
                    ".lockfile",
                    ".java",
                    ".kt",
                    ".scala",
                    ".groovy",
                    ".proto");

    private static final Map<Path, Checksum> CHECKSUMS = new ConcurrentHashMap<>();

    private record Checksum(long size, FileTime modified, long value) {}

    private final SortedMap<Path, Long> files;
    private final Path root;
    private final boolean isProject;

    private SourceDigest(Path root, SortedMap<Path, Long> files) {
        this.root = root;
        this.files = files;
        this.isProject = ProjectBuild.isProject(root);
    }

    /// The digest of some projects, source directories and files. Those that are missing are empty.
    static String of(List<Path> places) throws IOException {
        var files = new TreeMap<Path, Long>();
        for (var place : places) {
            Files.walkFileTree(
                    place,
                    Set.of(FileVisitOption.FOLLOW_LINKS),
                    Integer.MAX_VALUE,
                    new SourceDigest(place, files));
        }
        return UUID.nameUUIDFromBytes(files.toString().getBytes(StandardCharsets.UTF_8)).toString();
    }

    /// Whether the digest of a project covers all files of a place.
    static boolean covers(Path project, Path place) {
        return place.startsWith(project) && isBelow(SOURCES, project.relativize(place));
    }

    /// Whether a place in a project is written by the build.
    static boolean isGenerated(Path project, Path place) {
        return place.startsWith(project) && isBelow(OUTPUTS, project.relativize(place));
    }

    private static boolean isBelow(Set<String> directories, Path relative) {
        return Stream.iterate(relative, at -> at != null, Path::getParent)
                .anyMatch(at -> directories.contains(at.getFileName().toString()));
    }

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
        return isProject && !directory.equals(root) && isIgnored(directory)
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
    }

    private boolean isIgnored(Path directory) {
        var name = directory.getFileName().toString();
        if (covers(root, directory)) {
            return directory.endsWith("src/test");
        }
        return name.startsWith(".") || OUTPUTS.contains(name) && !ProjectBuild.isProject(directory);
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
        var name = file.getFileName().toString();
        if (attributes.isRegularFile()
                && (!isProject || covers(root, file) || SUFFIXES.stream().anyMatch(name::endsWith))
                && Files.isReadable(file)) {
            files.put(file, checksum(file, attributes));
        }
        return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException e) {
        return FileVisitResult.CONTINUE;
    }

    private static long checksum(Path file, BasicFileAttributes attributes) throws IOException {
        var known = CHECKSUMS.get(file);
        if (known != null
                && known.size == attributes.size()
                && known.modified.equals(attributes.lastModifiedTime())) {
            return known.value;
        }
        try (var in = new CheckedInputStream(Files.newInputStream(file), new CRC32C())) {
            in.transferTo(OutputStream.nullOutputStream());
            long value = in.getChecksum().getValue();
            CHECKSUMS.put(
                    file, new Checksum(attributes.size(), attributes.lastModifiedTime(), value));
            return value;
        }
    }
}
