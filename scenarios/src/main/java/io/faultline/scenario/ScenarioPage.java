package io.faultline.scenario;

import io.faultline.model.cluster.NodeId;
import io.faultline.report.CampaignHtml;
import io.faultline.report.CampaignHtml.Banner;
import io.faultline.report.html.Html;
import io.faultline.scenario.execution.Runner;

import java.util.LinkedHashMap;

/// A scenario on a page: which node, partition and bucket is where before anything happens, and
/// what it says.
///
/// @param text of its file
/// @param command runs it
public record ScenarioPage(Scenario scenario, String text, String command) {

    public String html() {
        return CampaignHtml.page("scenario: " + scenario.name(), this::fill);
    }

    private void fill(Html html) {
        new Banner(
                        "neutral",
                        '◇',
                        "scenario",
                        "Scenario",
                        scenario.name(),
                        scenario.about().orElse("No description."))
                .write(new LinkedHashMap<>(), html);
        CampaignHtml.section("Initial placement", html);
        Runner.of(scenario)
                .initialPlacement(scenario.drawn())
                .ifPresentOrElse(map -> CampaignHtml.cluster(map, html), () -> nodes(html));
        CampaignHtml.section("Scenario file", html);
        html.raw("<div class=\"card\">");
        CampaignHtml.text("the scenario", text, html);
        html.raw("</div>\n");
        CampaignHtml.section("Next steps", html);
        html.raw("<div class=\"card\">");
        CampaignHtml.command("Run", command, html);
        html.raw("</div>\n");
    }

    /// Of a system without partitions, or with programs.
    private void nodes(Html html) {
        var topology = scenario.topology();
        html.raw("<div class=\"card\"><div class=\"scroll\"><table><thead><tr><th>Node</th>");
        html.raw("<th>Region</th><th>Zone</th><th>Rack</th></tr></thead><tbody>\n");
        for (NodeId node : topology.nodeIds()) {
            var place = topology.location(node);
            html.raw("<tr>");
            html.element("td", node.name());
            html.element("td", place.region());
            html.element("td", place.zone());
            html.element("td", place.rack());
            html.raw("</tr>\n");
        }
        html.raw("</tbody></table></div></div>\n");
    }
}
