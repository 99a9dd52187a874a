package io.faultline.benchmark.handwritten;

/// @param messages how many were handled
/// @param held whether the checks of the example held
public record SeedResult(long messages, boolean held) {}
