package io.faultline.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.report.text.ShellWords;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.CheckKind;
import io.faultline.report.verdict.Concern;
import io.faultline.report.verdict.Judgement;
import io.faultline.report.verdict.Watched;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.w3c.dom.Element;
import org.xml.sax.InputSource;

import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import javax.xml.parsers.DocumentBuilderFactory;

/// `junit.xml` as build servers read it: with an XML parser, and by the elements and attributes
/// that [GitLab](https://docs.gitlab.com/ci/testing/unit_test_reports/) and the schema of Jenkins'
/// xUnit plugin name.
class JUnitXmlTest {

    private static final String REPLAY_COMMAND = "./faultline run three-regions --seed 42";
    private static final Judgement HELD = judgement("never quorum-lost", Answer.HELD, "it is not");

    @Test
    void theFailureReasonIsInBothTheMessageAttributeAndTheElementText() throws Exception {
        var suite =
                renderAndParseXml(
                        REPLAY_COMMAND, judgement("no loss", Answer.VIOLATED, "3 < 4 & more"));
        var failure = (Element) suite.getElementsByTagName("failure").item(0);
        assertThat(failure.getAttribute("message")).isEqualTo("3 < 4 & more");
        assertThat(failure.getTextContent())
                .isEqualTo("3 < 4 & more\n\nreproduce: " + REPLAY_COMMAND + "\n");
        var open =
                renderAndParseXml(
                        REPLAY_COMMAND,
                        judgement("no loss", Answer.INCONCLUSIVE, "nothing was lost"));
        assertThat(open.getElementsByTagName("error").item(0).getTextContent())
                .startsWith("nothing was lost\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "./faultline run three-regions --seed 42 | three-regions --seed 42",
                "./faultline run three-regions --seed 43 | three-regions --seed 43",
                "./faultline run x --set 'a=1s..2s' --seed 1 | x --set a=1s..2s --seed 1",
                "./faultline run sub/mine.yaml --seed 1  | sub/mine --seed 1",
                "./faultline run HERE/mine.yaml --seed 1 | mine --seed 1",
                "./faultline run x --class-path HERE/a.jar --swarm --seed 1 | x --swarm --seed 1",
                "again                                   | three-regions --seed 42",
            })
    void classNamesAreUniquePerRunAndStableAcrossBuilds(String replay, String name)
            throws Exception {
        var here = Path.of("").toAbsolutePath().toString();
        var command =
                Pattern.compile("HERE\\S*")
                        .matcher(replay)
                        .replaceAll(path ->
                                Matcher.quoteReplacement(
                                        ShellWords.quoted(path.group().replace("HERE", here))));
        assertThat(testCases(renderAndParseXml(command, HELD)))
                .extracting(test -> test.getAttribute("classname"))
                .containsExactly(name);
    }

    /// GitLab ignores all but the first.
    @Test
    void testCaseNamesAreUnique() throws Exception {
        assertThat(testCases(renderAndParseXml(REPLAY_COMMAND, HELD, HELD, HELD)))
                .extracting(test -> test.getAttribute("name"))
                .containsExactly(HELD.name(), HELD.name() + " (2)", HELD.name() + " (3)");
    }

    @Test
    void aTestCaseLastsUntilItsViolationOrTheEndOfTheRun() throws Exception {
        var trace = ThreeRegions.result().trace();
        int witness = trace.size() / 2;
        var violated =
                new Judgement(
                        CheckKind.INVARIANT.idWithKey("no loss"),
                        Concern.SAFETY,
                        Answer.VIOLATED,
                        "lost",
                        OptionalInt.of(witness));
        var seconds =
                testCases(renderAndParseXml(REPLAY_COMMAND, HELD, violated)).stream()
                        .map(test -> Double.parseDouble(test.getAttribute("time")))
                        .toList();
        assertThat(seconds).containsExactly(60.0, trace.get(witness).time().nanos() / 1e9);
        assertThat(seconds.getLast()).isBetween(1.0, 59.0);
    }

    /// A parser refuses the others, even as references.
    @Test
    void specialAndControlCharactersStillGiveWellFormedXml() throws Exception {
        var text = new StringBuilder("ü€😀\ud800<&>\"']]>");
        IntStream.range(0, 0x20).forEach(text::appendCodePoint);
        text.appendCodePoint(0xFFFE).appendCodePoint(0xFFFF).append('.');
        var suite =
                renderAndParseXml(
                        REPLAY_COMMAND + text.toString().replace("\0", ""), // No argument has it.
                        judgement("a" + text, Answer.VIOLATED, text.toString()));
        var expected = "ü€😀\ufffd<&>\"']]>" + "\ufffd".repeat(8) + "\t\n";
        assertThat(suite.getElementsByTagName("failure").item(0).getTextContent())
                .startsWith("ü€😀\ufffd<&>\"']]>\\u0000") // A finding escapes control characters.
                .contains("--seed 42" + expected)
                .contains("\ufffd\ufffd.");
    }

    @Test
    void testCasesHaveOnlyAttributesOfTheJenkinsSchema() throws Exception {
        var suite =
                renderAndParseXml(
                        REPLAY_COMMAND, HELD, judgement("no loss", Answer.VIOLATED, "lost"));
        for (var test : testCases(suite)) {
            var names = new ArrayList<String>();
            for (int i = 0; i < test.getAttributes().getLength(); i++) {
                names.add(test.getAttributes().item(i).getNodeName());
            }
            assertThat(Set.of("name", "time", "classname", "group")).containsAll(names);
        }
        assertThat(suite.getAttribute("time")).isEqualTo("60");
        assertThat(suite.getAttribute("tests")).isEqualTo("2");
    }

    private static Judgement judgement(String name, Answer answer, String finding) {
        var check = CheckKind.INVARIANT.idWithKey(name);
        return answer == Answer.HELD
                ? Judgement.held(
                        check, Concern.SAFETY, finding, Watched.throughout(1, "observation"))
                : new Judgement(check, Concern.SAFETY, answer, finding);
    }

    /// A run that was repeated by a certain command.
    static Result result(String replay, Judgement... judgements) {
        var run = ThreeRegions.result();
        return Results.of(
                run.scenario(),
                run.seed(),
                run.fingerprint(),
                run.outcome(),
                run.phases(),
                run.trace(),
                run.own(),
                run.findings(),
                List.of(judgements),
                replay,
                run.version());
    }

    private static Element renderAndParseXml(String replay, Judgement... judgements)
            throws Exception {
        var xml = JUnitXml.of(result(replay, judgements));
        var parser = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder();
        return parser.parse(new InputSource(new StringReader(xml))).getDocumentElement();
    }

    private static List<Element> testCases(Element suite) {
        var nodes = suite.getElementsByTagName("testcase");
        return IntStream.range(0, nodes.getLength())
                .mapToObj(i -> (Element) nodes.item(i))
                .toList();
    }
}
