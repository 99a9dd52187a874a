package io.faultline.driver;

import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The formats of the unique ids that a test client writes to the service. Each format encodes the
/// client, so that its ids can be distinguished from other data.
public enum IdFormat {
    /// As in `orders-k2-17`.
    TEXT("[a-z][a-z0-9-]*-k\\d+-\\d+"),
    /// Ten digits that fit a 32-bit integer, and are below any recent Unix time.
    DIGITS("1[0-6]\\d{8}"),
    /// Nine lower-case letters.
    LETTERS("zq[a-z]{7}"),
    /// A UUID of version 4.
    UUID("fa17\\p{XDigit}{4}-0000-4000-8000-\\p{XDigit}{12}");

    /// How many clients can have ids of their own in every format.
    public static final int MAX_CLIENTS = 70;

    /// How many ids a client has in every format.
    static final long IDS_PER_CLIENT = 10_000_000;

    private static final int ALPHABET_SIZE = 26;

    private final Pattern anyClientPattern;

    IdFormat(String pattern) {
        anyClientPattern = Pattern.compile(pattern);
    }

    /// Whether a word is the id of any client, in any format.
    static boolean isId(String word) {
        return Stream.of(values())
                .anyMatch(format -> format.anyClientPattern.matcher(word).matches());
    }

    /// The beginning of all ids of a client.
    ///
    /// @param index its position among the clients
    String clientPrefix(String client, int index) {
        return switch (this) {
            case TEXT -> client + "-k";
            case DIGITS -> Integer.toString(100 + index);
            case LETTERS -> "zq" + encodeAsLetters(index, 2);
            case UUID -> "fa17" + HexFormat.of().toHexDigits((short) index) + "-0000-4000-8000-";
        };
    }

    /// The pattern of what follows the prefix.
    String suffixPattern() {
        return switch (this) {
            case TEXT -> "\\d+-\\d+";
            case DIGITS -> "\\d{7}";
            case LETTERS -> "[a-z]{5}";
            case UUID -> "\\p{XDigit}{12}";
        };
    }

    /// @param number unique among the client's ids
    String formatId(String prefix, String key, long number) {
        return switch (this) {
            case TEXT -> key + "-" + number;
            case DIGITS -> prefix + Long.toString(IDS_PER_CLIENT + number).substring(1);
            case LETTERS -> prefix + encodeAsLetters(number, 5);
            case UUID -> prefix + HexFormat.of().toHexDigits(number).substring(4);
        };
    }

    private static String encodeAsLetters(long number, int length) {
        var letters = new StringBuilder();
        for (long rest = number; letters.length() < length; rest /= ALPHABET_SIZE) {
            letters.append((char) ('a' + rest % ALPHABET_SIZE));
        }
        return letters.reverse().toString();
    }
}
