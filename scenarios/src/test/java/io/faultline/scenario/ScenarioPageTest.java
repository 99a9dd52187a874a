package io.faultline.scenario;

import static io.faultline.report.PageOrder.inOrder;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.scenario.reference.ScenarioPage;

import org.junit.jupiter.api.Test;

import java.util.Map;

/// Where everything is before a scenario runs.
class ScenarioPageTest {

    private static String renderPage(String text) {
        var source = new Source("test", text);
        var scenario = new ScenarioParser(Judge.VOCABULARY).parse(source, Map.of());
        return new ScenarioPage(scenario, text, "./faultline run test").renderHtml();
    }

    @Test
    void eachBucketIsShownOnItsNodeInItsRegion() {
        var page =
                renderPage(
                        """
                        apiVersion: faultline/v2
                        name: test
                        about: shards & <places>
                        topology: { partitions: 3, regions: [east, west], buckets: { count: 6, replicas: 1 } }
                        phases: { chaos: 1s }
                        """);

        assertThat(page)
                .containsPattern(
                        inOrder("<h5>east</h5>", "<b>n0</b>", "<h5>west</h5>", "<b>n2</b>"))
                .contains("up\nserves buckets ", "shards &amp; &lt;places&gt;")
                .doesNotContain("Worst moment");
    }

    @Test
    void aSystemWithoutShardsIsShownAsNodesOnly() {
        var page =
                renderPage(
                        """
                        apiVersion: faultline/v2
                        name: test
                        topology: { partitions: 0, nodes: 2, regions: [east, west] }
                        phases: { chaos: 1s }
                        """);

        assertThat(page).contains("<td>n1</td><td>west</td>").doesNotContain("id=\"cluster\"");
    }
}
