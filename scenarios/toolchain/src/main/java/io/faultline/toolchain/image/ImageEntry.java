package io.faultline.toolchain.image;

/// A directory, file or symbolic link in the root file system of an [Image].
///
/// @param path absolute and normalised; never `/` itself
/// @param mode the permissions, with the setuid, setgid and sticky bits
/// @param modifiedTime in seconds since the epoch
/// @param target for a symbolic link, its target; for a file, the name of its content file in
///   [Image#contentDirectory], which hard links share; for a directory, empty
public record ImageEntry(
        String path, Type type, int mode, int uid, int gid, long modifiedTime, String target) {

    public enum Type {
        DIRECTORY,
        FILE,
        SYMLINK
    }

    ImageEntry withPath(String otherPath) {
        return new ImageEntry(otherPath, type, mode, uid, gid, modifiedTime, target);
    }
}
