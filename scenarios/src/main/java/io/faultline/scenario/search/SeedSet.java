package io.faultline.scenario.search;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.BitSet;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/// A mutable set of seeds that stays small for a million neighbours, also with the gaps of a shard.
final class SeedSet {

    /// A word has the bits of 64 consecutive seeds.
    private static final int WORD_SHIFT = 6;

    /// By the seed without its lowest six bits. No word is 0.
    private final NavigableMap<Long, Long> words = new TreeMap<>();

    void add(long seed) {
        addWord(seed >> WORD_SHIFT, 1L << seed);
    }

    void addAll(SeedSet other) {
        other.words.forEach(this::addWord);
    }

    private void addWord(long index, long word) {
        words.merge(index, word, (some, others) -> some | others);
    }

    /// @return whether the seed was in the set
    boolean remove(long seed) {
        long word = word(seed >> WORD_SHIFT);
        long rest = word & ~(1L << seed);
        if (rest == 0) {
            words.remove(seed >> WORD_SHIFT);
        } else {
            words.put(seed >> WORD_SHIFT, rest);
        }
        return rest != word;
    }

    /// Removes and returns the lowest seed, of which there must be one.
    long removeFirst() {
        var first = words.firstEntry();
        long seed = first.getKey() << WORD_SHIFT | Long.numberOfTrailingZeros(first.getValue());
        remove(seed);
        return seed;
    }

    private long word(long index) {
        return words.getOrDefault(index, 0L);
    }

    boolean isEmpty() {
        return words.isEmpty();
    }

    long size() {
        return words.values().stream().mapToLong(Long::bitCount).sum();
    }

    boolean overlaps(SeedSet other) {
        return other.words.entrySet().stream()
                .anyMatch(it -> (word(it.getKey()) & it.getValue()) != 0);
    }

    boolean containsAll(SeedSet other) {
        return other.words.entrySet().stream()
                .allMatch(it -> (~word(it.getKey()) & it.getValue()) == 0);
    }

    /// The seeds in ascending order.
    LongStream stream() {
        return words.entrySet().stream()
                .flatMapToLong(it ->
                        BitSet.valueOf(new long[] {it.getValue()}).stream()
                                .mapToLong(bit -> it.getKey() << WORD_SHIFT | bit));
    }

    void writeTo(DataOutput out) throws IOException {
        out.writeInt(words.size());
        for (var word : words.entrySet()) {
            out.writeLong(word.getKey());
            out.writeLong(word.getValue());
        }
    }

    static SeedSet readFrom(DataInput in) throws IOException {
        var seeds = new SeedSet();
        for (int left = in.readInt(); left > 0; left--) {
            seeds.addWord(in.readLong(), in.readLong());
        }
        return seeds;
    }
}
