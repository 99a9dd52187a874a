package io.faultline.report.html;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Paints the drawings of a page by attributes as well as by classes. Servers that show files of
/// others may forbid the style sheet of a page, as Jenkins does; attributes they cannot forbid, and
/// where there is a style sheet, it has the last word.
///
/// @param attributes the attributes that stand for a class of the style sheet, in its light colours
record Paint(List<Map.Entry<String, Map<String, String>>> attributes) {

    private static final Pattern COLOUR = Pattern.compile("(--[a-z0-9-]+): *(#[0-9a-f]+);");
    private static final Pattern RULE = Pattern.compile("\\.([fsc]-[a-z0-9-]+) \\{([^}]*)}");
    private static final Pattern PAINT =
            Pattern.compile("(fill|stroke|opacity): *(?:var\\((--[a-z0-9-]+)\\)|([^;]+));");
    private static final Pattern CLASS =
            Pattern.compile(" class=\"((?:[a-z]+ )*[fsc]-[a-z0-9-]+(?: [a-z0-9-]+)*)\"");

    /// Reads a style sheet.
    static Paint of(String style) {
        var colours = new HashMap<String, String>(); // never iterated
        // The colours for the dark follow those for the light.
        matches(COLOUR, "--", style).forEach(it -> colours.putIfAbsent(it.group(1), it.group(2)));
        var attributes = new ArrayList<Map.Entry<String, Map<String, String>>>();
        matches(RULE, ".", style)
                .forEach(rule -> {
                    var painted = new LinkedHashMap<String, String>();
                    PAINT.matcher(rule.group(2))
                            .results()
                            .forEach(it ->
                                    painted.put(
                                            it.group(1),
                                            it.group(2) == null
                                                    ? it.group(3)
                                                    : colours.get(it.group(2))));
                    attributes.add(Map.entry(rule.group(1), painted));
                });
        return new Paint(attributes);
    }

    /// Adds the attributes to the elements of a page.
    String on(String markup) {
        var known = new HashMap<String, String>(); // never iterated
        var painted = new StringBuilder();
        int copied = 0;
        for (var it : matches(CLASS, " class=\"", markup)) {
            painted.append(markup.substring(copied, it.end()));
            painted.append(known.computeIfAbsent(it.group(1), this::attributes));
            copied = it.end();
        }
        return painted.append(markup.substring(copied)).toString();
    }

    /// The matches of a pattern that all begin with the same text. To look for that text takes a
    /// fraction of the time that it takes to try the pattern everywhere.
    private static List<MatchResult> matches(Pattern pattern, String beginning, String text) {
        var matches = new ArrayList<MatchResult>();
        var matcher = pattern.matcher(text);
        int at = text.indexOf(beginning);
        while (at >= 0) {
            boolean isMatch = matcher.region(at, text.length()).lookingAt();
            if (isMatch) {
                matches.add(matcher.toMatchResult());
            }
            at = text.indexOf(beginning, isMatch ? matcher.end() : at + 1);
        }
        return matches;
    }

    private String attributes(String classes) {
        var names = Arrays.asList(classes.split(" "));
        var painted = new LinkedHashMap<String, String>();
        attributes.stream()
                .filter(rule -> names.contains(rule.getKey()))
                .forEach(rule -> painted.putAll(rule.getValue()));
        var written = new StringBuilder();
        painted.forEach((name, value) ->
                written.append(" ").append(name).append("=\"").append(value).append('"'));
        return written.toString();
    }
}
