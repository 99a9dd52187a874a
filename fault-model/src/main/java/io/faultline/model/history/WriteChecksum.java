package io.faultline.model.history;

/// Annotates the request of a write with the checksum of its bytes.
public record WriteChecksum(long value) {}
