package io.faultline.report.page;

import io.faultline.model.Kind;
import io.faultline.report.Headline;
import io.faultline.report.Result;
import io.faultline.report.TextSummary;
import io.faultline.report.ThreadFailure;
import io.faultline.report.UnexpectedFinding;
import io.faultline.report.html.Html;
import io.faultline.report.html.TimestampFormat;
import io.faultline.report.text.Launcher;
import io.faultline.report.text.Quantity;
import io.faultline.report.verdict.Answer;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;

/// The first screen of a run's page: what failed, why, and the commands that find a remedy and
/// repeat the run.
final class RunBanner {
    private static final int MAX_CHECKS = 8;
    private static final Pattern WORD_END = Pattern.compile("[ ,:']");

    private RunBanner() {}

    static void write(Result result, Html html) {
        var verdict = result.verdict();
        var status = result.conclusion().status();
        html.write("<header class=\"banner %s\">\n", Kind.name(status.tone()));
        html.write("<div class=\"mark\" aria-hidden=\"true\">%s</div>", status.tone().mark());
        html.write("<div><p class=\"kicker\">Faultline · run with seed %s</p>\n", result.seed());
        html.write(
                "<h1><span class=\"word\">%s</span> %s</h1>\n",
                Html.capitalise(status.word()),
                result.scenario()
                        + (verdict.qualifiers().isEmpty()
                                ? ""
                                : " (" + verdict.qualifiers() + ")"));

        var headline =
                new Headline(result, ThreadFailure.in(result.trace()))
                        .sentence(Headline.MAX_PAGE_LENGTH);
        html.write(
                "<p class=\"why\"><b>%s</b></p>\n",
                Html.withFullStop(
                        times(result)
                                .in(
                                        capitalise(
                                                headline.orElse(
                                                        "every expectation was exercised and held"),
                                                result))));
        result.mechanism()
                .ifPresent(mechanism ->
                        mechanism.lines().forEach(it -> html.write("<p class=\"why\">%s</p>", it)));
        writeChecks(Answer.VIOLATED, result, html);
        writeChecks(Answer.INCONCLUSIVE, result, html);
        if (!result.found().isEmpty()) {
            html.write(
                    "<p class=\"names\"><a href=\"#found\">Found, but not checked</a>: %s</p>\n",
                    String.join(
                            ", ",
                            result.found().stream()
                                    .map(UnexpectedFinding::name)
                                    .distinct()
                                    .toList()));
        }
        for (var hint : verdict.hints()) {
            html.write(
                    "<p class=\"why\"><b>Hint:</b> %s. To fail on it, expect <code>%s</code></p>\n",
                    times(result).in(hint.sentence()), hint.check());
        }

        html.appendRaw("</div>\n<div class=\"tally\">");
        for (var counted : List.of(Answer.VIOLATED, Answer.INCONCLUSIVE, Answer.HELD)) {
            long count = verdict.count(counted);
            html.write(
                    "<div class=\"%s\"><b>%s</b><span>%s %s</span></div>",
                    count == 0 ? "none" : Kind.name(counted),
                    Quantity.count(count),
                    counted.mark(),
                    Kind.name(counted));
        }
        html.appendRaw("</div>\n</header>\n");
        writeCommands(result, html);
    }

    private static void writeChecks(Answer answer, Result result, Html html) {
        var names =
                result.verdict().byUrgency().stream()
                        .filter(it -> it.answer() == answer)
                        .map(it -> it.check().label())
                        .toList();
        if (!names.isEmpty()) {
            html.write(
                    "<p class=\"names\"><a href=\"#expectations\">%s</a>: %s</p>\n",
                    Html.capitalise(Kind.name(answer)),
                    String.join(", ", names.subList(0, Math.min(MAX_CHECKS, names.size())))
                            + (names.size() > MAX_CHECKS ? ", …" : ""));
        }
    }

    private static void writeCommands(Result result, Html html) {
        var replay = result.replay();
        html.appendRaw("<div id=\"next\">");
        if (result.verdict().answer() == Answer.VIOLATED) {
            // Without the option, the explanation of programs has only what this page has.
            var remedies =
                    result.programs().isPresent() && result.entityDetails().isEmpty()
                            ? " --remedies"
                            : "";
            Launcher.withCommand("explain", replay)
                    .ifPresent(it -> html.writeCommand("Find a remedy", it + remedies));
            Launcher.withCommand("shrink", replay).ifPresent(it -> html.writeCommand("Shrink", it));
        }
        html.writeCommand("Reproduce", replay);
        html.appendRaw("</div>\n");
    }

    static TimestampFormat times(Result result) {
        return TimestampFormat.forRunEndingAt(result.outcome().clock());
    }

    /// Capitalises a sentence, unless it begins with the name of a host or a method.
    static String capitalise(String sentence, Result result) {
        var firstWord = WORD_END.split(sentence, 2)[0];
        boolean isName =
                firstWord.chars().anyMatch(Character::isUpperCase)
                        || result.timeline().hosts().contains(firstWord);
        return isName ? sentence : Html.capitalise(sentence);
    }

    static void writeFacts(Result result, Html html) {
        var outcome = result.outcome();
        var facts = new LinkedHashMap<String, String>();
        facts.put("Seed", Long.toString(result.seed()));
        facts.put("Virtual time", times(result).format(outcome.clock()));
        facts.put("Events", Quantity.count(outcome.events()));
        facts.put("Observations", Quantity.count(result.trace().size()));
        facts.put("Exit code", Integer.toString(result.conclusion().exitCode()));
        facts.put("Version", result.version());
        result.authority().ifPresent(who -> facts.put("Viewpoint", who));
        html.section("about", "About this run");
        html.appendRaw("<dl class=\"facts\">");
        facts.forEach(
                (name, value) -> html.write("<div><dt>%s</dt><dd>%s</dd></div>", name, value));
        html.write(
                "<div class=\"wide\"><dt>Ended</dt><dd>%s%s</dd></div>\n",
                times(result).in("at " + outcome.clock() + ": "),
                TextSummary.ending(outcome.ending()));
        html.write(
                "<div class=\"wide\"><dt>Fingerprint</dt><dd><code>%s</code></dd></div></dl>\n",
                result.fingerprint());
    }
}
