package io.faultline.report.invariant.history;

import java.util.Arrays;

/// An immutable bit set. Unlike `BitSet`, it tests for subsets without allocating.
final class Bits {

    static final Bits NONE = new Bits(new long[0]);

    private final long[] words;

    private Bits(long[] words) {
        this.words = words;
    }

    private long word(int index) {
        return index < words.length ? words[index] : 0;
    }

    boolean has(int bit) {
        return (word(bit / Long.SIZE) & 1L << bit) != 0;
    }

    Bits with(int bit) {
        var copy = Arrays.copyOf(words, Math.max(words.length, bit / Long.SIZE + 1));
        copy[bit / Long.SIZE] |= 1L << bit;
        return new Bits(copy);
    }

    Bits without(int bit) {
        if (!has(bit)) {
            return this;
        }
        var copy = words.clone();
        copy[bit / Long.SIZE] &= ~(1L << bit);
        return new Bits(copy);
    }

    Bits and(Bits other) {
        var common = new long[Math.min(words.length, other.words.length)];
        Arrays.setAll(common, i -> words[i] & other.words[i]);
        return new Bits(common);
    }

    boolean isSubsetOf(Bits other) {
        for (int i = words.length - 1; i >= 0; i--) {
            if ((words[i] & ~other.word(i)) != 0) {
                return false;
            }
        }
        return true;
    }

    int count() {
        int count = 0;
        for (long word : words) {
            count += Long.bitCount(word);
        }
        return count;
    }
}
