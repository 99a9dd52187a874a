package io.faultline.supervisor;

/// A path as a guest has given it.
///
/// @param directory the descriptor at which a relative path begins, or `AT_FDCWD`
record PathArgument(int directory, String path) {}
