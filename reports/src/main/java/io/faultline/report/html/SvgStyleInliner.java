package io.faultline.report.html;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Copies the fill, stroke and opacity of CSS classes onto a report's SVG elements as presentation
/// attributes. Charts then keep their colours on servers whose content security policy blocks style
/// sheets, as Jenkins does. Where the style sheet is allowed, it overrides the attributes.
///
/// @param attributesByClass the attributes for each class of the style sheet, in the light theme
record SvgStyleInliner(List<Map.Entry<String, Map<String, String>>> attributesByClass) {

    private static final Pattern COLOUR_VARIABLE =
            Pattern.compile("(--[a-z0-9-]+): *(#[0-9a-f]+);");
    private static final Pattern CLASS_RULE = Pattern.compile("\\.([fsc]-[a-z0-9-]+) \\{([^}]*)}");
    private static final Pattern PAINT_PROPERTY =
            Pattern.compile("(fill|stroke|opacity): *(?:var\\((--[a-z0-9-]+)\\)|([^;]+));");
    private static final Pattern CLASS_ATTRIBUTE =
            Pattern.compile(" class=\"((?:[a-z]+ )*[fsc]-[a-z0-9-]+(?: [a-z0-9-]+)*)\"");

    /// Parses a style sheet.
    static SvgStyleInliner of(String style) {
        var colours = new HashMap<String, String>(); // never iterated
        // The dark theme's colours follow the light theme's.
        findMatches(COLOUR_VARIABLE, "--", style)
                .forEach(it -> colours.putIfAbsent(it.group(1), it.group(2)));
        var attributes = new ArrayList<Map.Entry<String, Map<String, String>>>();
        findMatches(CLASS_RULE, ".", style)
                .forEach(rule -> {
                    var painted = new LinkedHashMap<String, String>();
                    PAINT_PROPERTY
                            .matcher(rule.group(2))
                            .results()
                            .forEach(it ->
                                    painted.put(
                                            it.group(1),
                                            it.group(2) == null
                                                    ? it.group(3)
                                                    : colours.get(it.group(2))));
                    attributes.add(Map.entry(rule.group(1), painted));
                });
        return new SvgStyleInliner(attributes);
    }

    /// Adds the attributes to the elements of a page.
    String applyTo(String markup) {
        var known = new HashMap<String, String>(); // never iterated
        var painted = new StringBuilder();
        int copied = 0;
        for (var it : findMatches(CLASS_ATTRIBUTE, " class=\"", markup)) {
            painted.append(markup.substring(copied, it.end()));
            painted.append(known.computeIfAbsent(it.group(1), this::attributesByClass));
            copied = it.end();
        }
        return painted.append(markup.substring(copied)).toString();
    }

    /// Finds the matches of a pattern that has a literal prefix. Searching for the prefix is much
    /// faster than trying the pattern at every position.
    private static List<MatchResult> findMatches(Pattern pattern, String prefix, String text) {
        var matches = new ArrayList<MatchResult>();
        var matcher = pattern.matcher(text);
        int at = text.indexOf(prefix);
        while (at >= 0) {
            boolean isMatch = matcher.region(at, text.length()).lookingAt();
            if (isMatch) {
                matches.add(matcher.toMatchResult());
            }
            at = text.indexOf(prefix, isMatch ? matcher.end() : at + 1);
        }
        return matches;
    }

    private String attributesByClass(String classes) {
        var names = Arrays.asList(classes.split(" "));
        var painted = new LinkedHashMap<String, String>();
        attributesByClass.stream()
                .filter(rule -> names.contains(rule.getKey()))
                .forEach(rule -> painted.putAll(rule.getValue()));
        var written = new StringBuilder();
        painted.forEach((name, value) ->
                written.append(" ").append(name).append("=\"").append(value).append('"'));
        return written.toString();
    }
}
