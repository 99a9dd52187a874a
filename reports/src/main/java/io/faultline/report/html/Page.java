package io.faultline.report.html;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One self-contained document: it fetches nothing, as its content security policy enforces. Every
/// page has the shared style sheet and the script of its commands.
///
/// @param title without the name of the product
/// @param styles further style sheets
/// @param data JSON without any `<`, which scripts find in the element `run-data`
public record Page(
        String title, String styles, List<String> scripts, Optional<String> data, Head head) {
    /// Where the links to other pages go, once it is known which exist.
    public static final String LINKS_START = "<main>\n<nav>";

    public static final String LINKS_END = "</nav>\n";

    /// Begins the element that has the fingerprint of the run that a page is about.
    public static final String RUN_START = "<meta name=\"run\" content=\"";

    private static final int REFRESH_SECONDS = 4;
    private static final int SERVED_REFRESH_SECONDS = 2;

    /// Additional content of a document's head.
    ///
    /// @param policy directives of the content security policy
    public record Head(String policy, String markup) {}

    public Page(String title) {
        this(title, "", List.of(), Optional.empty(), new Head("", ""));
    }

    /// With a style sheet from the resources.
    public Page styledBy(String resource) {
        return withStyle(Html.readResource(resource));
    }

    public Page withStyle(String style) {
        return new Page(title, styles + style, scripts, data, head);
    }

    public Page withScript(String script) {
        return new Page(
                title,
                styles,
                Stream.concat(scripts.stream(), Stream.of(script)).toList(),
                data,
                head);
    }

    public Page withData(Optional<String> json) {
        return new Page(title, styles, scripts, json, head);
    }

    /// The pages about one run link to each other.
    public Page aboutRun(String fingerprint) {
        var markup = Html.fragment();
        markup.write(RUN_START + "%s\">\n", fingerprint);
        return withHead("", markup.toString());
    }

    /// A page about work in progress reloads itself, until the final one replaces it.
    public Page reloading(boolean isInProgress) {
        return isInProgress ? withHead("", refreshTag(REFRESH_SECONDS) + "\n") : this;
    }

    /// For a local server, from which alone it may fetch.
    ///
    /// @param name the base name of its style sheet and script
    public Page served(String name) {
        return styledBy(name + ".css")
                .withScript(Html.readResource(name + ".js"))
                .withHead(
                        "connect-src 'self'; frame-src 'self'; ",
                        "<noscript>" + refreshTag(SERVED_REFRESH_SECONDS) + "</noscript>\n");
    }

    private Page withHead(String policy, String markup) {
        return new Page(
                title, styles, scripts, data, new Head(head.policy + policy, head.markup + markup));
    }

    private static String refreshTag(int seconds) {
        return "<meta http-equiv=\"refresh\" content=\"" + seconds + "\">";
    }

    /// @param main writes the content
    public String render(Consumer<Html> main) {
        var style = Html.readResource("report.css") + Html.readResource("campaign.css") + styles;
        var allScripts =
                Stream.concat(scripts.stream(), Stream.of(Html.readResource("commands.js")))
                        .toList();
        var html = Html.fragment();
        html.appendRaw("<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n");
        html.appendRaw(
                "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n");
        html.appendRaw(
                "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src %s; script-src %s; %sbase-uri 'none'; form-action 'none'\">\n"
                        .formatted(
                                hash(style),
                                allScripts.stream()
                                        .map(Page::hash)
                                        .collect(Collectors.joining(" ")),
                                head.policy));
        html.appendRaw(head.markup);
        html.appendElement("title", title + " – Faultline");
        html.appendRaw("<style>" + style + "</style>\n</head>\n<body>\n");

        var paint = SvgStyleInliner.of(style);
        html.appendRaw(paint.applyTo(Html.readResource("patterns.svg")));
        html.appendRaw(LINKS_START + LINKS_END);
        var content = Html.fragment();
        main.accept(content);
        html.appendRaw(paint.applyTo(content.toString()));
        html.appendRaw("</main>\n");

        data.ifPresent(json ->
                html.appendRaw(
                        "<script type=\"application/json\" id=\"run-data\">"
                                + json
                                + "</script>\n"));
        allScripts.forEach(script -> html.appendRaw("<script>" + script + "</script>\n"));
        html.appendRaw("</body>\n</html>\n");
        return html.toString();
    }

    private static String hash(String content) {
        try {
            var digest =
                    MessageDigest.getInstance("SHA-256")
                            .digest(content.getBytes(StandardCharsets.UTF_8));
            return "'sha256-" + Base64.getEncoder().encodeToString(digest) + "'";
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }
}
