package io.faultline.supervisor;

/// An unresolved path argument of a guest's system call, with the directory descriptor of `openat`
/// and the other `*at` calls.
///
/// @param directoryDescriptor the descriptor at which a relative path begins, or `AT_FDCWD`
record PathArgument(int directoryDescriptor, String path) {}
