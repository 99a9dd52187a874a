package io.faultline.scenario.reference;

import io.faultline.report.html.Html;
import io.faultline.report.html.Page;
import io.faultline.report.page.CampaignHtml;
import io.faultline.report.page.CampaignHtml.Banner;
import io.faultline.scenario.Scenario;
import io.faultline.scenario.execution.SimulationRunner;

import java.util.List;

/// Renders an HTML overview of a scenario before it runs: the initial placement of nodes, shards
/// and buckets, the scenario file, and the command that runs it.
///
/// @param scenarioText the contents of the scenario file
/// @param runCommand the command that runs the scenario
public record ScenarioPage(Scenario scenario, String scenarioText, String runCommand) {

    public String renderHtml() {
        return new Page("scenario: " + scenario.name()).render(this::writeBody);
    }

    private void writeBody(Html html) {
        new Banner(
                        "neutral",
                        '◇',
                        "scenario",
                        "Scenario",
                        scenario.name(),
                        scenario.about().orElse("No description."))
                .write(List.of(), html);
        html.section("Initial placement");
        SimulationRunner.of(scenario)
                .initialPlacement(scenario.drawn())
                .ifPresentOrElse(
                        map -> CampaignHtml.writeClusterDiagram(map, html), () -> writeNodes(html));
        html.section("Scenario file");
        html.appendRaw("<div class=\"card\">");
        html.writeCopyableText("the scenario", scenarioText);
        html.appendRaw("</div>\n");
        html.section("Next steps");
        html.appendRaw("<div class=\"card\">");
        html.writeCommand("Run", runCommand);
        html.appendRaw("</div>\n");
    }

    /// Lists the nodes of a system that has programs or no shards.
    private void writeNodes(Html html) {
        var topology = scenario.topology();
        html.appendRaw("<div class=\"card\">");
        var table =
                html.startTable("", topology.nodeIds())
                        .textColumns("Node", "Region", "Zone", "Rack");
        table.writeRows(node -> {
            var place = topology.location(node);
            html.write("<td>%s</td><td>%s</td>", node.name(), place.region());
            html.write("<td>%s</td><td>%s</td>", place.zone(), place.rack());
        });
        html.appendRaw("</div>\n");
    }
}
