package io.faultline.driver;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Generates a test client's keys, such as `orders-k2`, and the unique ids that it writes, such as
/// `orders-k2-17`, and recognises those ids in responses.
final class UniqueIds {

    private static final long IDS_PER_RESTART = 1_000_000_000;

    private final String clientName;
    private final IdFormat format;
    private final String prefix;
    private final List<String> keys;
    private final AtomicLong lastNumber;
    private final Pattern idPattern;

    /// @param isRestart whether an earlier process may have used the first numbers
    /// @param index its position among the clients
    UniqueIds(String clientName, int index, IdFormat format, int keys, boolean isRestart) {
        this.clientName = clientName;
        this.format = format;
        prefix = format.clientPrefix(clientName, index);
        var pattern = Pattern.quote(prefix) + format.suffixPattern();
        idPattern =
                Pattern.compile(
                        format == IdFormat.TEXT
                                ? pattern
                                : "(?<!\\p{Alnum})" + pattern + "(?!\\p{Alnum})");
        long restarts = format == IdFormat.TEXT ? IDS_PER_RESTART : IdFormat.IDS_PER_CLIENT / 3;
        this.keys = IntStream.rangeClosed(1, keys).mapToObj(i -> clientName + "-k" + i).toList();
        lastNumber =
                new AtomicLong(
                        isRestart
                                ? ThreadLocalRandom.current().nextLong(restarts, 2 * restarts)
                                : 0);
    }

    String clientName() {
        return clientName;
    }

    List<String> keys() {
        return keys;
    }

    String randomKey() {
        return keys.get(ThreadLocalRandom.current().nextInt(keys.size()));
    }

    long nextNumber() {
        return lastNumber.incrementAndGet();
    }

    /// The placeholders of a new write.
    Map<String, String> nextWriteValues(String key) {
        return Map.of(
                Placeholders.KEY, key, Placeholders.ID, format.formatId(prefix, key, nextNumber()));
    }

    /// The client's ids anywhere in some documents.
    List<String> in(List<String> documents) {
        return documents.stream()
                .flatMap(it -> idPattern.matcher(it).results())
                .map(MatchResult::group)
                .toList();
    }

    /// Leaves out the data that the service had before, and that of other clients.
    String filterOwnIds(List<String> values) {
        return values.stream()
                .filter(it ->
                        format == IdFormat.TEXT
                                ? it.startsWith(prefix)
                                        && it.chars().noneMatch(Character::isWhitespace)
                                : idPattern.matcher(it).matches())
                .collect(Collectors.joining(" "));
    }
}
