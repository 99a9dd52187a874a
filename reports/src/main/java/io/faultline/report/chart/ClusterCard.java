package io.faultline.report.chart;

import io.faultline.kernel.SimTime;
import io.faultline.model.cluster.PartitionId;
import io.faultline.report.chart.ClusterMap.Look;
import io.faultline.report.html.Html;
import io.faultline.report.html.TimestampFormat;
import io.faultline.report.text.NameRanges;
import io.faultline.report.text.Quantity;

import java.util.List;

/// Renders the cluster diagram of an HTML report as two static snapshots: at the start and at the
/// worst moment. In a run's report, `timeline/cluster.js` replaces them with one interactive view
/// that can show any instant.
public record ClusterCard(ClusterMap map, TimestampFormat timestampFormat) {

    private static final int MAX_NAMES = 4;

    public void write(Html html) {
        html.appendRaw("<div class=\"card cluster\" id=\"cluster\">\n");
        html.appendRaw("<p class=\"look\"> Each box is a node or a group of" + " nodes,");
        html.appendRaw(
                " arranged by location. It shows their actual state and the controller's view of");
        html.appendRaw(" their shards. Letters mark the sides of a network split.</p>\n");
        writeSnapshot("At the start", SimTime.ZERO, html);
        map.worstMoment()
                .ifPresent(at ->
                        writeSnapshot("Worst moment, at " + timestampFormat.format(at), at, html));
        html.appendRaw("</div>\n");
    }

    private void writeSnapshot(String title, SimTime at, Html html) {
        var cut = ClusterMap.valueAt(at, map.connectivityChanges());
        html.write("<section class=\"frame\"><h4>%s</h4>\n", title);
        html.write(
                "<p class=\"state\">Controller: <b class=\"charge\">%s</b>. Network: <b"
                        + " class=\"cut\">%s</b>.</p>\n"
                        + "<div class=\"regions\">",
                ClusterMap.valueAt(at, map.controllerChanges()), cut.sentence());
        var ring = new ClusterRing(map);
        if (ring.hasDrawableNodeCount()) {
            ring.write(at, html);
        }
        map.spotsByLocation()
                .forEach((region, places) -> {
                    // The coordinator's box has no place.
                    html.appendRaw(
                            "<div class=\"region" + (region.isEmpty() ? " alone" : "") + "\">");
                    writeHeading("h5", region, html);
                    places.forEach((place, spots) -> {
                        html.appendRaw("<div class=\"zone\">");
                        writeHeading("h6", places.size() > 1 ? place : "", html);
                        html.appendRaw("<ul>");
                        spots.forEach(i -> writeSpot(i, at, cut.sideLabels().get(i), html));
                        html.appendRaw("</ul></div>");
                    });
                    html.appendRaw("</div>\n");
                });
        html.appendRaw("</div></section>\n");
    }

    private static void writeHeading(String element, String name, Html html) {
        if (!name.isEmpty() && !name.equals("default")) {
            html.appendElement(element, name);
        }
    }

    private void writeSpot(int number, SimTime at, String side, Html html) {
        var spot = map.spots().get(number);
        Look look = ClusterMap.valueAt(at, spot.stateChanges());
        html.write(
                "<li class=\"%s\" data-spot=\"%s\"><b>%s</b> <i>%s</i>",
                ClusterMap.cssClass(look.tone()), number, spot.name(), side);
        if (!spot.shards().isEmpty()) {
            html.write(
                    " <small>%s</small>",
                    spot.isShared()
                            ? Quantity.count(spot.shards().size(), "shard")
                            : describeShards(spot.shards()));
        }
        html.write(" <span>%s</span></li>", look.text());
    }

    private static String describeShards(List<PartitionId> some) {
        return NameRanges.abbreviate(some.stream().map(PartitionId::toString).toList(), MAX_NAMES);
    }
}
