package io.faultline.scenario.sweep;

import io.faultline.report.CampaignHtml;
import io.faultline.report.html.Html;
import io.faultline.report.json.JsonObject;
import io.faultline.report.text.Quantity;
import io.faultline.scenario.campaign.TextColumns;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;

/// The sensitivity analyses ([Sensitivity]) of several metrics in a parameter sweep, rendered as a
/// text, HTML or JSON table of the variance that each setting explains.
///
/// @param numbers the analysis of each metric by name, the most important first
public record SensitivityTable(SequencedMap<String, Sensitivity> numbers) {

    private static final String NOTHING = "none";
    private static final double LITTLE = 0.05;
    private static final int MOST_NUMBERS = 3;
    private static final int MOST_PAIRS = 8;
    private static final int MOST_COLUMNS = 8;

    public SensitivityTable {
        numbers = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(numbers));
    }

    /// Whether there are fewer than two settings, so that there is nothing to compare.
    public boolean isEmpty() {
        return settings().size() < 2;
    }

    private SequencedSet<String> settings() {
        var settings = new LinkedHashSet<String>();
        numbers.values().forEach(it -> settings.addAll(it.settings().sequencedKeySet()));
        return settings;
    }

    /// The table as text: one line per setting, with the metrics that it affects.
    public List<String> lines() {
        var rows = new ArrayList<List<String>>();
        rows.add(List.of("setting", "variance explained"));
        for (var setting : settings()) {
            var parts =
                    behind(setting).stream()
                            .limit(MOST_NUMBERS)
                            .map(it -> percent(share(it, setting)) + " of " + it.getKey())
                            .toList();
            rows.add(List.of(setting, parts.isEmpty() ? NOTHING : String.join(", ", parts)));
        }
        var lines = new ArrayList<>(TextColumns.aligned(rows));
        lines.addAll(together());
        return lines;
    }

    /// The metrics that a setting affects, in order. Weak effects are included only if there are no
    /// others.
    private List<Map.Entry<String, Sensitivity>> behind(String setting) {
        for (double least : new double[] {LITTLE, Double.MIN_VALUE}) {
            var found =
                    numbers.entrySet().stream().filter(it -> share(it, setting) >= least).toList();
            if (!found.isEmpty()) {
                return found;
            }
        }
        return List.of();
    }

    private static double share(Map.Entry<String, Sensitivity> number, String setting) {
        return number.getValue().settings().getOrDefault(setting, 0.0);
    }

    private static String written(Sensitivity influence, String setting) {
        var share = influence.settings().get(setting);
        if (share == null) {
            return "–";
        }
        return share == 0 ? NOTHING : percent(share);
    }

    /// Rounds to whole percent, since the estimate is no more precise.
    private static String percent(double share) {
        return share < 0.01 ? "< 1 %" : Quantity.count(Math.round(100 * share)) + " %";
    }

    /// One sentence for each pair of interacting settings.
    private List<String> together() {
        var sentences = new ArrayList<String>();
        numbers.forEach((number, influence) ->
                influence
                        .together()
                        .forEach(pair ->
                                sentences.add(
                                        "interaction of %s and %s on %s: %s"
                                                .formatted(
                                                        pair.one(),
                                                        pair.other(),
                                                        number,
                                                        percent(pair.share())))));
        return sentences.subList(0, Math.min(MOST_PAIRS, sentences.size()));
    }

    /// Writes the table as part of an HTML report.
    public void write(Html html) {
        html.raw("<p class=\"look\">The fraction of the variance between cells explained by each");
        html.raw(
                " setting, alone or in interaction with others. All cells use the same seeds, so"
                        + " a");
        html.raw(" setting that has no effect explains none of it.</p>\n");
        html.raw("<div class=\"card\">");
        var shown = numbers.entrySet().stream().limit(MOST_COLUMNS).toList();
        var table = html.matrix(settings()).corner();
        table.columns(shown.stream().map(Map.Entry::getKey).toList());
        table.rows(setting -> {
            html.rowHeading(setting);
            for (var number : shown) {
                double share = share(number, setting);
                var shade = share == 0 ? "gap" : CampaignHtml.shade(share);
                html.cell(shade, written(number.getValue(), setting));
            }
        });
        together().forEach(sentence -> html.element("p", sentence));
        html.raw("</div>\n");
    }

    public JsonObject json() {
        var json = new JsonObject();
        numbers.forEach((number, influence) -> {
            var shares = new JsonObject();
            influence.settings().forEach(shares::with);
            influence
                    .together()
                    .forEach(pair ->
                            shares.with(pair.one() + " with " + pair.other(), pair.share()));
            json.with(number, shares);
        });
        return json;
    }
}
