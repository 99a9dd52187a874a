package io.faultline.report;

import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/// Turns user-supplied text into portable file names that are unique within one directory. Text
/// that every common file system accepts is unchanged. Other text, and text that differs from an
/// earlier name only in case, is sanitised and gets a stable hash suffix.
final class PortableFileNames {

    private static final Pattern UNSAFE_CHARACTER = Pattern.compile("[^ -~]|[/\\\\:*?\"<>|]");
    private static final int MAX_LENGTH = 150;

    private final Set<String> usedNames = new HashSet<>();

    /// The file name for a text, without an extension.
    String fileNameFor(String text) {
        var fit = UNSAFE_CHARACTER.matcher(text).replaceAll("_");
        var name = fit.substring(0, Math.min(fit.length(), MAX_LENGTH));
        var unique = name.equals(text) ? name : withHashSuffix(name, text);
        return usedNames.add(unique.toLowerCase(Locale.ROOT)) ? unique : withHashSuffix(name, text);
    }

    private static String withHashSuffix(String name, String text) {
        return name + "-" + Integer.toHexString(text.hashCode());
    }
}
