package io.faultline.supervisor.file;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The real directories of programs and libraries that guests can read. Those of the operating
/// system keep their names. Any other is mounted as `/runtimes/1`, `/runtimes/2` and so on, so that
/// a run does not depend on where its user has installed it.
public final class Installations {

    private static final List<String> SYSTEM_DIRECTORIES =
            List.of(
                    "/usr",
                    "/bin",
                    "/sbin",
                    "/lib",
                    "/lib64",
                    InstalledFiles.LOADER_CACHE_PATH,
                    "/etc/alternatives",
                    "/etc/php",
                    "/etc/ssl");

    /// A JDK of Debian links its `conf` to a directory such as `/etc/java-25-openjdk`.
    private static final String JDK_CONFIGURATION_PREFIX = "/etc/java-";

    private final Map<String, String> realPathsByMountPoint = new LinkedHashMap<>();

    public Installations(List<Path> directories) {
        for (var directory : directories) {
            boolean isInAnother =
                    directories.stream()
                            .anyMatch(it -> directory.startsWith(it) && !directory.equals(it));
            if (!isInAnother
                    && !isSystemPath(directory.toString())
                    && !realPathsByMountPoint.containsValue(directory.toString())) {
                realPathsByMountPoint.put(
                        "/runtimes/" + (realPathsByMountPoint.size() + 1), directory.toString());
            }
        }
    }

    /// Whether a guest's path belongs to the operating system of the real machine.
    public static boolean isSystemPath(String name) {
        for (var directory : SYSTEM_DIRECTORIES) {
            if (MountTable.isBelow(directory, name)) {
                return true;
            }
        }
        return name.startsWith(JDK_CONFIGURATION_PREFIX);
    }

    /// The real directories by their names in a guest, without those of the operating system.
    Map<String, String> realPathsByMountPoint() {
        return realPathsByMountPoint;
    }

    /// The guest's name for a real path; the path itself if it is in no mounted directory.
    public String guestName(Path real) {
        var path = real.toString();
        for (var mount : realPathsByMountPoint.entrySet()) {
            if (MountTable.isBelow(mount.getValue(), path)) {
                return mount.getKey() + path.substring(mount.getValue().length());
            }
        }
        return path;
    }
}
