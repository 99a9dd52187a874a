package io.faultline.model.membership;

/// A deterministic 64-bit hash of two numbers, based on SplitMix64. It orders members on rings and
/// in committees.
public final class Hash {

    private static final long GOLDEN_GAMMA = 0x9E3779B97F4A7C15L;

    private Hash() {}

    public static long of(long one, long other) {
        return mix(mix(one) + other * GOLDEN_GAMMA);
    }

    /// SplitMix64 (Steele, Lea and Flood, *Fast splittable pseudorandom number generators*, OOPSLA
    /// 2014): every bit of the result depends on every bit of the argument.
    public static long mix(long value) {
        long z = value + GOLDEN_GAMMA;
        z = (z ^ z >>> 30) * 0xBF58476D1CE4E5B9L;
        z = (z ^ z >>> 27) * 0x94D049BB133111EBL;
        return z ^ z >>> 31;
    }
}
