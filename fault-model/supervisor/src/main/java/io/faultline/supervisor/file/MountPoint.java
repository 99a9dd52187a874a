package io.faultline.supervisor.file;

import io.faultline.linux.Disk;
import io.faultline.supervisor.file.MountTable.Mount;

import java.util.Optional;

/// A part of a file tree that a running host sees under a name.
///
/// @param target the guests' name; empty for the root
/// @param source the name in `files`; empty for the root
/// @param disk this host's access to the disk that stores `files`
public record MountPoint(
        String target,
        HostFiles files,
        String source,
        Disk disk,
        Mount kind,
        boolean isReadOnly,
        boolean allowsExecution) {

    public static MountPoint root(HostFiles files, Disk disk) {
        return new MountPoint("", files, "", disk, Mount.DISK, false, true);
    }

    /// The real path of the mounted file or directory.
    public String realPath() {
        return files.realRootPath() + source;
    }

    /// The name in the tree for a guest's name at or below the target.
    String nameInTree(String guestPath) {
        return source + guestPath.substring(target.length());
    }

    /// The guests' name for a real path; empty if it is not in this mount.
    Optional<String> guestName(String realPath) {
        var real = realPath();
        return MountTable.isBelow(real, realPath)
                ? Optional.of(target + realPath.substring(real.length()))
                : Optional.empty();
    }
}
