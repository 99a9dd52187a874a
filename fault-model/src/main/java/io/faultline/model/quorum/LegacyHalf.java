package io.faultline.model.quorum;

import io.faultline.model.Definition;

/// `(n + 1) / 2` in whole numbers, a way to write a majority that is one short of it for even n:
/// the same numbers as [HalfOrMore], under the name by which it is found in code.
@Definition(
        "(n + 1) / 2 of n shards: often written to mean a majority, but only half when n is even")
public record LegacyHalf() implements Quorum {
    @Override
    public int needed(int total) {
        return (total + 1) / 2;
    }
}
