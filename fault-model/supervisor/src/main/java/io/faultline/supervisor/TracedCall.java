package io.faultline.supervisor;

/// A completed system call of a native guest, as recorded in an `strace`-like log.
///
/// @param threadId the simulated thread id
/// @param arguments the first three in hexadecimal, any paths, and a checksum of written data
/// @param result a negated error number if it has failed
public record TracedCall(int threadId, String name, String arguments, long result) {}
