package io.faultline.supervisor.file;

import io.faultline.supervisor.file.MountTable.Mount;

/// A file whose attributes a guest reads or changes, reached by its name or by a descriptor.
///
/// @param path by which the real file can be opened now
public record FileHandle(GuestFileSystem fileSystem, String path, FileNode node, Mount mount) {}
