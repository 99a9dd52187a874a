package io.faultline.scenario;

import io.faultline.report.CampaignHtml;
import io.faultline.report.CampaignHtml.Banner;
import io.faultline.report.html.Html;
import io.faultline.scenario.execution.SimulationRunner;

import java.util.LinkedHashMap;

/// Renders an HTML overview of a scenario before it runs: the initial placement of nodes, shards
/// and buckets, the scenario file, and the command that runs it.
///
/// @param text the contents of the scenario file
/// @param command the command that runs the scenario
public record ScenarioPage(Scenario scenario, String text, String command) {

    public String html() {
        return CampaignHtml.page("scenario: " + scenario.name(), this::writeBody);
    }

    private void writeBody(Html html) {
        new Banner(
                        "neutral",
                        '◇',
                        "scenario",
                        "Scenario",
                        scenario.name(),
                        scenario.about().orElse("No description."))
                .write(new LinkedHashMap<>(), html);
        CampaignHtml.writeSectionHeading("Initial placement", html);
        SimulationRunner.of(scenario)
                .initialPlacement(scenario.drawn())
                .ifPresentOrElse(
                        map -> CampaignHtml.writeClusterDiagram(map, html), () -> writeNodes(html));
        CampaignHtml.writeSectionHeading("Scenario file", html);
        html.raw("<div class=\"card\">");
        CampaignHtml.writeCopyableText("the scenario", text, html);
        html.raw("</div>\n");
        CampaignHtml.writeSectionHeading("Next steps", html);
        html.raw("<div class=\"card\">");
        CampaignHtml.writeCommand("Run", command, html);
        html.raw("</div>\n");
    }

    /// Lists the nodes of a system that has programs or no shards.
    private void writeNodes(Html html) {
        var topology = scenario.topology();
        html.raw("<div class=\"card\">");
        var table =
                html.table("", topology.nodeIds()).textColumns("Node", "Region", "Zone", "Rack");
        table.writeRows(node -> {
            var place = topology.location(node);
            html.element("td", node.name());
            html.element("td", place.region());
            html.element("td", place.zone());
            html.element("td", place.rack());
        });
        html.raw("</div>\n");
    }
}
