package io.faultline.supervisor.file;

/// A directory that a native guest has opened, real or generated. It can be listed, and serves as
/// the base of relative paths.
public interface Directory {

    /// Its current path as guests see it.
    String guestPath();

    /// As `getdents64(2)`.
    byte[] readEntries(int limit);
}
