package io.faultline.model;

import java.util.List;

/// An amount of data; written as `1KB` in scenario files.
///
/// @param count how many bytes; zero or more
public record Bytes(long count) {

    private static final List<String> UNITS = List.of("B", "KB", "MB", "GB");

    public Bytes {
        if (count < 0) {
            throw new IllegalArgumentException("a size must not be negative; got " + count);
        }
    }

    /// It in the largest unit that leaves a whole number. A kilobyte has 1000 bytes.
    @Override
    public String toString() {
        long number = count;
        int unit = 0;
        while (number > 0 && number % 1000 == 0 && unit < UNITS.size() - 1) {
            number /= 1000;
            unit++;
        }
        return number + UNITS.get(unit);
    }
}
