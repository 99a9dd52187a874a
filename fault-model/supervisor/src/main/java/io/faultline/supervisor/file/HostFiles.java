package io.faultline.supervisor.file;

import io.faultline.linux.Disk;
import io.faultline.linux.HostFileSystem;
import io.faultline.supervisor.arch.Abi;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/// The file tree of a simulated host that runs native programs, or of a shared volume or tmpfs. It
/// is stored in a real directory, into which the files of a [FileTemplate] are copied lazily, and
/// it keeps each inode's simulated metadata.
public final class HostFiles {
    static final int OWNER_EXECUTE = 0x40;

    private static final int GROUP_OTHER_MASK = 0x3F;
    private static final Set<PosixFilePermission> PRIVATE_PERMISSIONS =
            PosixFilePermissions.fromString("rwx------");

    private final String realRootPath;
    private final String sharedMemoryDirectory;
    private FileTemplate template;

    /// The files of the template that are not copied yet, by name.
    private final NavigableMap<String, FileNode> uncopied = new TreeMap<>();

    private final Map<Disk.Inode, FileNode> nodes = new HashMap<>(); // never iterated

    /// The real paths of the uncopied files that come from a snapshot, by name.
    private final SortedMap<String, Path> restoredPaths = new TreeMap<>();

    private final InstalledFiles installedFiles = new InstalledFiles();
    private final PythonBytecode.Compiler bytecodeCompiler;

    /// The files with which a container starts; empty for another host.
    private Optional<ContainerRoot> containerImage;

    /// Null except in a container.
    private ContainerFiles containerFiles;

    /// The guests' names of the real files outside the root that stand for its files; never
    /// iterated.
    private final Map<String, String> guestNames = new HashMap<>();

    private int upgradeCount;
    private Set<String> templateFiles;
    private boolean mayHaveUnsearchableDirectory;
    private long lastInodeNumber = 1;
    private boolean isModified;

    /// The running hosts that have mounted it.
    private final List<GuestFileSystems> users = new ArrayList<>(1);

    /// @param realRootPath the canonical real directory that is the host's `/`
    /// @param sharedMemoryDirectory a real directory for `/dev/shm`, which no disk model covers
    public HostFiles(
            Path realRootPath,
            Path sharedMemoryDirectory,
            FileTemplate template,
            Optional<ContainerRoot> containerImage,
            PythonBytecode.Compiler bytecodeCompiler) {
        this.containerImage = containerImage;
        this.bytecodeCompiler = bytecodeCompiler;
        this.realRootPath = realRootPath.toString();
        this.sharedMemoryDirectory = sharedMemoryDirectory.toString();
        this.template = template;
        applyTemplate();
    }

    /// The tree of a shared volume or tmpfs, in an empty real directory.
    public static HostFiles ofMount(Path directory, ContainerRoot content) {
        return new HostFiles(
                directory,
                directory,
                FileTemplate.EMPTY,
                Optional.of(content),
                PythonBytecode.Compiler.NONE);
    }

    List<GuestFileSystems> users() {
        return users;
    }

    public boolean isMounted() {
        return !users.isEmpty();
    }

    /// Whether a guest has changed an entry or an attribute, or has opened a file for writing.
    public boolean isModified() {
        return isModified;
    }

    void markModified() {
        isModified = true;
    }

    /// Creates an empty directory or file in a container, with its parents, behind the disk model's
    /// back.
    void createIfAbsent(String name, boolean isDirectory) {
        containerFiles.createIfAbsent(name, isDirectory);
    }

    /// Adds the template to a root that has its initial files. These take precedence.
    public void applyTemplate() {
        templateFiles = null;
        uncopied.clear();
        restoredPaths.clear();
        nodes.clear();
        containerFiles = containerImage.map(it -> new ContainerFiles(this, it)).orElse(null);
        var existing = new HashSet<>(Set.of("/"));
        for (var name : template.directories()) {
            if (!makeDirectory(name)) {
                existing.add(name);
            }
        }
        for (var link : template.links().entrySet()) {
            makeLink(link.getKey(), link.getValue());
        }
        for (var name : template.files()) {
            if (!existing.contains(MountTable.parent(name))
                    || Files.notExists(Path.of(realRootPath + name), LinkOption.NOFOLLOW_LINKS)) {
                uncopied.put(
                        name, new FileNode(++lastInodeNumber, HostFileSystem.INITIAL_MTIME_NANOS));
            }
        }
    }

    /// Copies the root into a new directory.
    public FileSnapshot saveSnapshot(Path directory) throws IOException {
        try (var all = Files.walk(Path.of(realRootPath))) {
            for (var file : all.toList()) {
                Files.copy(
                        file,
                        directory.resolve(Path.of(realRootPath).relativize(file)),
                        LinkOption.NOFOLLOW_LINKS,
                        StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        return new FileSnapshot(directory, List.copyOf(uncopied.keySet()));
    }

    /// The files of a container as they are now.
    ///
    /// @param contents a new directory for copies of the files that may have changed
    public ContainerRoot snapshotContainer(Path contents) throws IOException {
        return containerFiles.snapshot(Files.createDirectories(contents));
    }

    /// Replaces the files of a container by those of another image, except for its volumes.
    ///
    /// @param erasure empties the real root
    public void replaceImage(ContainerRoot next, Runnable erasure) {
        try {
            var before =
                    snapshotContainer(
                            Path.of(sharedMemoryDirectory)
                                    .resolveSibling("upgrade" + ++upgradeCount));
            var after = next.copy();
            before.volumePaths().forEach(it -> after.mountVolume(it, before));
            erasure.run();
            containerImage = Optional.of(next);
            applyTemplate();
            containerFiles = new ContainerFiles(this, after);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean isContainer() {
        return containerFiles != null;
    }

    /// Makes the real directory ready for an operation on a name.
    void materialise(String name) {
        if (containerFiles != null) {
            containerFiles.materialise(name);
        }
    }

    /// The real file of a container's image that stands for a name, until a guest changes it.
    Optional<String> realPathInImage(String name) {
        var path =
                Optional.ofNullable(containerFiles)
                        .filter(_ -> uncopied.containsKey(name))
                        .map(it -> it.uncopiedEntry(name))
                        .filter(it -> it.origin() == ContainerRoot.Origin.IMAGE)
                        .map(ContainerRoot.Entry::source);
        path.ifPresent(it -> guestNames.put(it, name));
        return path;
    }

    /// Where a copy of an image's executable is kept that names the image's dynamic linker. Linux
    /// names a process after its file, so the copy has the name of the original.
    Optional<Path> relinkedCopyPath(String executable, String linker) {
        var copy =
                realPathInImage(executable)
                        .flatMap(one -> realPathInImage(linker).map(other -> one + '\0' + other))
                        .map(it -> UUID.nameUUIDFromBytes(it.getBytes(StandardCharsets.UTF_8)))
                        .map(it ->
                                Path.of(sharedMemoryDirectory)
                                        .resolveSibling(
                                                "relinked/"
                                                        + it
                                                        + executable.substring(
                                                                executable.lastIndexOf('/'))));
        copy.ifPresent(it -> guestNames.put(it.toString(), executable));
        return copy;
    }

    /// The guests' name of a real file from [#realPathInImage] or [#relinkedCopyPath].
    Optional<String> guestName(String real) {
        return Optional.ofNullable(guestNames.get(real));
    }

    void addUncopied(String name, FileNode node) {
        uncopied.put(name, node);
    }

    void registerNode(Path real, FileNode node) throws IOException {
        nodes.put(inode(real), node);
    }

    private static Disk.Inode inode(Path real) throws IOException {
        var ids = Files.readAttributes(real, "unix:dev,ino", LinkOption.NOFOLLOW_LINKS);
        return new Disk.Inode((Long) ids.get("dev"), (Long) ids.get("ino"));
    }

    FileNode node(Path real) throws IOException {
        return node(inode(real), HostFileSystem.INITIAL_MTIME_NANOS);
    }

    FileNode node(Abi.Stat stat) {
        return node(GuestFileSystem.inode(stat), HostFileSystem.INITIAL_MTIME_NANOS);
    }

    /// Fills an empty root from a snapshot of a host with the same template.
    public void restore(FileSnapshot snapshot) {
        uncopied.keySet().retainAll(new HashSet<>(snapshot.uncopied()));
        try (var all = Files.walk(snapshot.root())) {
            for (var file : all.skip(1).sorted().toList()) {
                var name = "/" + snapshot.root().relativize(file);
                if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                    uncopied.put(
                            name,
                            new FileNode(++lastInodeNumber, HostFileSystem.INITIAL_MTIME_NANOS));
                    restoredPaths.put(name, file);
                } else {
                    Files.copy(
                            file,
                            Path.of(realRootPath + name),
                            LinkOption.NOFOLLOW_LINKS,
                            StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Replaces the files of the template by those of another one, as an upgrade does. Other files
    /// stay.
    public void replaceTemplate(FileTemplate next) {
        List.copyOf(restoredPaths.keySet()).forEach(this::copyFile);
        try {
            for (var name :
                    Stream.concat(template.files().stream(), template.links().keySet().stream())
                            .toList()) {
                var file = Path.of(realRootPath + name);
                if (!Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)
                        && Files.isDirectory(file.getParent())) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        template = next;
        applyTemplate();
    }

    /// A [Path] cannot hold the two slashes of a prefixed absolute target, so that becomes a
    /// relative one.
    void makeLink(String name, String target) {
        var relative =
                target.startsWith("/")
                        ? "../".repeat(Path.of(name).getNameCount() - 1) + target.substring(1)
                        : target;
        try {
            if (Files.notExists(Path.of(realRootPath + name), LinkOption.NOFOLLOW_LINKS)) {
                Files.createSymbolicLink(
                        Path.of(realRootPath + name),
                        Path.of(HostFileSystem.SYMLINK_TARGET_PREFIX + relative));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The read-only directories of the template, each with its real path.
    Map<String, String> readOnlyDirectories() {
        var all = new TreeMap<String, String>();
        template.readOnly().forEach(name -> all.put(name, templatePath(name)));
        return all;
    }

    /// Creates a directory behind the disk model's back, so that it is durable.
    ///
    /// @return false if the name exists
    boolean makeDirectory(String name) {
        try {
            Files.createDirectory(
                    Path.of(realRootPath + name),
                    PosixFilePermissions.asFileAttribute(PRIVATE_PERMISSIONS));
            return true;
        } catch (FileAlreadyExistsException _) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Copies the rest of the template, so that the root is complete, except for the unchanged
    /// files of an image. Guests cannot tell.
    public void copyRestOfTemplate() {
        if (containerFiles != null) {
            containerFiles.materialiseTree("");
        }
        List.copyOf(uncopied.keySet()).stream()
                .filter(it ->
                        containerFiles == null
                                || containerFiles.uncopiedEntry(it).origin()
                                        != ContainerRoot.Origin.IMAGE)
                .forEach(this::copyFile);
    }

    /// Copies a file, or all files below a directory, if they are not copied yet.
    void ensureCopied(String name) {
        if (containerFiles != null) {
            containerFiles.materialiseTree(name);
        }
        copyFile(name);
        List.copyOf(uncopiedBelow(name).keySet()).forEach(this::copyFile);
    }

    void copyFile(String name) {
        var node = uncopied.remove(name);
        if (node != null) {
            try {
                var copy = Files.copy(Path.of(templatePath(name)), Path.of(realRootPath + name));
                var ids = Files.readAttributes(copy, "unix:dev,ino,mode");
                Files.setAttribute(
                        copy,
                        "unix:mode",
                        containerFiles == null
                                ? visibleMode(name, (Integer) ids.get("mode"))
                                : ContainerFiles.REAL_PERMISSIONS);
                restoredPaths.remove(name);
                nodes.put(new Disk.Inode((Long) ids.get("dev"), (Long) ids.get("ino")), node);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /// The files below a directory that are not copied yet, at any depth.
    SortedMap<String, FileNode> uncopiedBelow(String directory) {
        return uncopied.subMap(directory + '/', directory + (char) ('/' + 1));
    }

    /// Null unless the file is still only in the template.
    FileNode uncopied(String name) {
        return uncopied.get(name);
    }

    String templatePath(String name) {
        if (containerFiles != null) {
            return containerFiles.uncopiedEntry(name).source();
        }
        var path =
                (restoredPaths.containsKey(name)
                                ? restoredPaths.get(name)
                                : template.realPath(name))
                        .toString();
        installedFiles.recordResolvedPath(path);
        return path;
    }

    /// The permissions of the group and of others follow the umask with which the template was
    /// checked out, so its files do not keep them.
    int visibleMode(String uncopiedName, int mode) {
        return restoredPaths.containsKey(uncopiedName) ? mode : mode & ~GROUP_OTHER_MASK;
    }

    /// @param modified its time, if it is seen for the first time
    FileNode node(Disk.Inode inode, long modified) {
        return nodes.computeIfAbsent(
                inode,
                _ -> {
                    var node = new FileNode(++lastInodeNumber, modified);
                    node.ownership = containerFiles == null ? null : Ownership.ROOT_OWNED_DIRECTORY;
                    return node;
                });
    }

    /// The real file system may have given a new file the number of a deleted one.
    FileNode newNode(Disk.Inode inode, long time) {
        nodes.remove(inode);
        return node(inode, time);
    }

    /// Gives a real directory the simulated metadata of the one that it stands in for.
    public void registerStandIn(Disk.Inode original, Disk.Inode standIn) {
        nodes.compute(standIn, (_, _) -> nodes.get(original));
    }

    /// The template's version of a file, whatever has happened to the host's.
    Optional<Path> templateOriginal(String name) {
        if (templateFiles == null) {
            templateFiles = new HashSet<>(template.files());
        }
        return Optional.of(name).filter(templateFiles::contains).map(template::realPath);
    }

    /// A guest has set the permissions of a directory.
    void onDirectoryModeSet(int mode) {
        mayHaveUnsearchableDirectory |= (mode & OWNER_EXECUTE) == 0;
    }

    /// Whether a directory may lack its search permission.
    boolean mayHaveUnsearchableDirectory() {
        return mayHaveUnsearchableDirectory;
    }

    public InstalledFiles installedFiles() {
        return installedFiles;
    }

    PythonBytecode.Compiler bytecodeCompiler() {
        return bytecodeCompiler;
    }

    String realRootPath() {
        return realRootPath;
    }

    String sharedMemoryDirectory() {
        return sharedMemoryDirectory;
    }
}
