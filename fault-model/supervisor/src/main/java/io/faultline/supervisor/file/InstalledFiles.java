package io.faultline.supervisor.file;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Records the files of the real machine on which the run of a host has depended.
public final class InstalledFiles {

    /// It grows with every library that is installed.
    public static final String LOADER_CACHE_PATH = "/etc/ld.so.cache";

    private final Map<String, String> openedPaths = new HashMap<>();
    private final Set<String> resolvedPaths = new HashSet<>();

    /// The real paths of the files and directories that guests have opened, by the guests' names.
    public Map<String, String> openedPaths() {
        return Collections.unmodifiableMap(openedPaths);
    }

    /// The real paths that guests have looked up, whether they exist or not. They include the files
    /// of the template.
    public Set<String> resolvedPaths() {
        return Collections.unmodifiableSet(resolvedPaths);
    }

    void recordOpenedFile(MountTable.Location location) {
        if (location.mount() == MountTable.Mount.INSTALLED
                && !PythonBytecode.isCachePath(location.guestPath())) {
            openedPaths.put(location.guestPath(), location.realPath());
        }
    }

    void recordResolvedPath(String real) {
        resolvedPaths.add(real);
    }
}
