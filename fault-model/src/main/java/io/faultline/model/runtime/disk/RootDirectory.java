package io.faultline.model.runtime.disk;

import io.faultline.linux.HostFileSystem;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Maps a simulated program's paths to real paths, like a chroot: `/` is the program's own real
/// directory. The JDK, the program's class path and Faultline's class path stay visible, because
/// the JVM may load classes from them at any time.
public final class RootDirectory implements HostFileSystem {

    private static final String ROOT = "/";
    private static final String JDK = System.getProperty("java.home");
    private static final String DOT_SUFFIX = "/.";

    /// `MAXSYMLINKS` of Linux.
    private static final int MAX_SYMLINKS = 40;

    private static final List<String> JVM_CLASS_PATH =
            Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                    .map(place -> LibraryDirectory.realPath(Path.of(place)))
                    .toList();

    private static final ClassPathJars JVM_JARS = new ClassPathJars(JVM_CLASS_PATH);

    private final String root;

    /// The real directories that are visible at their own paths.
    private final List<String> sharedDirectories = new ArrayList<>(List.of(NULL_DEVICE));

    private final LibraryDirectory libraries;
    private ApplicationDirectory application;

    /// The real paths of generated files, by name.
    private final Map<String, String> defaultFiles = new TreeMap<>();

    private Map<String, String> devices = Map.of();

    /// Without symbolic links in the root, resolving a name needs no system call.
    private boolean mayHaveLinks;

    /// @param root the real directory
    public RootDirectory(String root, List<Path> classPath) {
        this.root = FileTree.canonical(root);
        this.libraries = new LibraryDirectory(classPath);
        this.mayHaveLinks = mayHaveLinks(Path.of(this.root));
        sharedDirectories.add(JDK);
        Stream.concat(classPath.stream().map(LibraryDirectory::realPath), JVM_CLASS_PATH.stream())
                .filter(place -> !ClassPathJars.isJar(place))
                .flatMap(place -> Stream.of(place, FileTree.canonical(place)))
                .distinct()
                .forEach(sharedDirectories::add);
        showApplication(List.of());
    }

    /// Shows the other files of the directories that hold the class path.
    void showApplication(List<Path> directories) {
        application = new ApplicationDirectory(root, libraries, directories);
    }

    private static boolean mayHaveLinks(Path root) {
        try (var tree = new FileTree(root)) {
            return tree.entries().values().stream().anyMatch(PosixFileAttributes::isSymbolicLink);
        } catch (IOException e) {
            return Files.exists(root);
        }
    }

    /// Shows a real file under a name, unless the root has its own.
    void addDefault(String name, Path file) {
        if (!Files.exists(Path.of(entry(name)), LinkOption.NOFOLLOW_LINKS)) {
            defaultFiles.put(name, file.toString());
        }
    }

    /// Adds the devices whose data the patched JDK supplies or consumes.
    void addDevices() {
        devices =
                Map.of(
                        "/dev/zero", ZERO_DEVICE,
                        "/dev/random", RANDOM_DEVICE,
                        "/dev/urandom", RANDOM_DEVICE,
                        "/dev/stdin", NULL_DEVICE,
                        "/dev/stdout", OUT_DEVICE,
                        "/dev/stderr", ERROR_DEVICE);
    }

    @Override
    public void beforeSymlinkCreation() {
        mayHaveLinks = true;
    }

    @Override
    public String real(String name) {
        return resolve(name, true);
    }

    @Override
    public String entry(String name) {
        return name.endsWith(DOT_SUFFIX)
                ? resolve(name.substring(0, name.length() - DOT_SUFFIX.length()), true)
                : resolve(name, false);
    }

    private String resolve(String name, boolean followsLast) {
        var real = locate(normalise(name));
        return mayHaveLinks && (isModifiable(real) || name.contains(".."))
                ? walk(name, followsLast)
                : real;
    }

    /// Resolves one component after the other, as in `path_resolution(7)`.
    private String walk(String name, boolean followsLast) {
        var rest = new ArrayDeque<>(components(name));
        var reached = "";
        int links = 0;
        while (!rest.isEmpty()) {
            var component = rest.remove();
            if (component.equals("..")) {
                reached = reached.substring(0, Math.max(0, reached.lastIndexOf('/')));
            } else if (!component.equals(".")) {
                var next = reached + ROOT + component;
                var target = followsLast || !rest.isEmpty() ? linkTarget(locate(next)) : null;
                if (target == null) {
                    reached = next;
                } else if (++links > MAX_SYMLINKS) {
                    return SYMLINK_LOOP_PATH;
                } else {
                    components(target).reversed().forEach(rest::addFirst);
                    reached = target.startsWith(ROOT) ? "" : reached;
                }
            }
        }
        return locate(reached.isEmpty() ? ROOT : reached);
    }

    private static List<String> components(String name) {
        return Stream.of(name.split(ROOT)).filter(part -> !part.isEmpty()).toList();
    }

    /// The target of a symbolic link in the root; null for anything else.
    private String linkTarget(String real) {
        try {
            return isModifiable(real) && Files.isSymbolicLink(Path.of(real))
                    ? HostFileSystem.linkTarget(Files.readSymbolicLink(Path.of(real)).toString())
                    : null;
        } catch (IOException | InvalidPathException e) {
            return null; // The program's own call fails on it, too.
        }
    }

    /// @param whole an absolute name without `.`, `..` and links
    private String locate(String whole) {
        if (devices.containsKey(whole)) {
            return devices.get(whole);
        }
        if (isBelow(List.of(JAVA_HOME), whole)) {
            return JDK + whole.substring(JAVA_HOME.length());
        }
        var other =
                defaultFiles.containsKey(whole)
                        ? defaultFiles.get(whole)
                        : libraries.realPath(whole);
        other = other == null ? application.realPath(whole) : other;
        if (other != null) {
            return other;
        }
        return isBelow(sharedDirectories, whole)
                        || libraries.hasJar(whole)
                        || JVM_JARS.contains(whole)
                ? whole
                : whole.equals(ROOT) ? root : root + whole;
    }

    @Override
    public String visiblePath(String real) {
        for (var file : defaultFiles.entrySet()) {
            if (file.getValue().equals(real)) {
                return file.getKey();
            }
        }
        if (isBelow(List.of(JDK), real) && !isModifiable(real)) {
            return JAVA_HOME + real.substring(JDK.length());
        }
        return real.equals(root)
                ? ROOT
                : real.startsWith(root + ROOT)
                        ? real.substring(root.length())
                        : application.visiblePath(real);
    }

    @Override
    public boolean isModifiable(String real) {
        return real.equals(root) || real.startsWith(root + ROOT) || real.equals(SYMLINK_LOOP_PATH);
    }

    private static boolean isBelow(List<String> places, String name) {
        for (var place : places) {
            if (name.startsWith(place)
                    && (name.length() == place.length() || name.charAt(place.length()) == '/')) {
                return true;
            }
        }
        return false;
    }

    /// The absolute name without `.` and `..`, so that nothing leads out of the root.
    private static String normalise(String name) {
        if (name.startsWith(ROOT) && !name.contains("/.") && !name.contains("//")) {
            return name.length() > 1 && name.endsWith(ROOT)
                    ? name.substring(0, name.length() - 1)
                    : name;
        }
        var parts = new ArrayDeque<String>();
        for (var part : name.split(ROOT)) {
            if (part.equals("..")) {
                parts.pollLast();
            } else if (!part.isEmpty() && !part.equals(".")) {
                parts.add(part);
            }
        }
        return ROOT + String.join(ROOT, parts);
    }
}
