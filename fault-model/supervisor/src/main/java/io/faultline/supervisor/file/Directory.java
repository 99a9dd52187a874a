package io.faultline.supervisor.file;

/// An open directory.
public interface Directory {

    /// What guests call it now.
    String name();

    /// As `getdents64(2)`.
    byte[] readEntries(int limit);
}
