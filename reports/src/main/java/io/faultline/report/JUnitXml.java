package io.faultline.report;

import io.faultline.kernel.SimTime;
import io.faultline.model.Kind;
import io.faultline.report.program.Timestamps;
import io.faultline.report.text.Launcher;
import io.faultline.report.text.ShellWords;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Judgement;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;

import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/// `junit.xml`: the verdict as build servers read it, a test case for each judgement. What was
/// violated is a failure; what was not put to the test is an error, since it is no success, or is
/// skipped if `--allow-vacuous` has accepted it. If the checks do not explain why the command
/// failed, as after an exception or an interrupt, one more test case does.
///
/// Times are virtual. That of a test case is how far the run had got when it was decided: the first
/// observation that violates it, or the end of the run.
///
/// The file is valid by the schema of Jenkins' xUnit plugin (`junit-10.xsd`), which is why no test
/// case has the attribute `file`. GitLab shows the class name, the name and the text of a failure,
/// and of several test cases with the same names the first one only; Jenkins shows its `message`,
/// too.
public record JUnitXml() implements Report {

    private static final int REPLACEMENT = 0xFFFD;

    @Override
    public Path write(Result result, Path folder) throws IOException {
        return WholeFile.write(folder.resolve("junit.xml"), of(result));
    }

    /// The content of the file.
    public static String of(Result result) {
        var text = new StringWriter();
        try {
            var xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text);
            xml.writeStartDocument("UTF-8", "1.0");
            suite(result, xml);
            xml.writeCharacters("\n");
            xml.writeEndDocument();
            xml.close();
        } catch (XMLStreamException e) {
            throw new IllegalStateException("cannot write XML to a string", e);
        }
        return text.toString();
    }

    private static void suite(Result result, XMLStreamWriter xml) throws XMLStreamException {
        var verdict = result.verdict();
        var conclusion = result.conclusion();
        boolean hasOwnCase =
                !conclusion.hasPassed()
                        && (result.overruling().isPresent() || verdict.judgements().isEmpty());
        int ownCases = hasOwnCase ? 1 : 0;
        long open = verdict.count(Answer.INCONCLUSIVE);
        long skipped = conclusion.hasPassed() ? open : 0;
        xml.writeCharacters("\n");
        xml.writeStartElement("testsuite");
        attribute("name", result.scenario(), xml);
        xml.writeAttribute("tests", Integer.toString(verdict.judgements().size() + ownCases));
        xml.writeAttribute("failures", Long.toString(verdict.count(Answer.VIOLATED)));
        xml.writeAttribute("errors", Long.toString(open - skipped + ownCases));
        xml.writeAttribute("skipped", Long.toString(skipped));
        xml.writeAttribute("time", Timestamps.formatSeconds(result.outcome().clock().nanos()));
        line(xml, 2);
        xml.writeStartElement("properties");
        property("seed", Long.toString(result.seed()), xml);
        property("fingerprint", result.fingerprint(), xml);
        property("verdict", result.answerInWords(), xml);
        property("exitCode", Integer.toString(conclusion.exitCode()), xml);
        property("replay", Launcher.asText(result.replay()), xml);
        property("version", result.version(), xml);
        line(xml, 2);
        xml.writeEndElement();
        var className = className(result);
        if (hasOwnCase) {
            line(xml, 2);
            conclusionCase(className, result, xml);
        }
        var names = new HashMap<String, Integer>();
        for (var judgement : verdict.judgements()) {
            int times = names.merge(judgement.name(), 1, Integer::sum);
            line(xml, 2);
            var name = judgement.name() + (times == 1 ? "" : " (" + times + ")");
            testCase(className, name, judgement, result, xml);
        }
        hints(result, xml);
        line(xml, 0);
        xml.writeEndElement();
    }

    private static void hints(Result result, XMLStreamWriter xml) throws XMLStreamException {
        if (result.verdict().hints().isEmpty()) {
            return;
        }
        line(xml, 2);
        xml.writeStartElement("system-out");
        for (var hint : result.verdict().hints()) {
            xml.writeCharacters(
                    permitted(
                            "hint: %s\n  to fail on it, expect %s\n"
                                    .formatted(hint.sentence(), hint.check())));
        }
        xml.writeEndElement();
    }

    /// What tells the runs of one build apart, and is the same in the next build: the scenario as
    /// it was named, its settings and its seed.
    private static String className(Result result) {
        var words = new ArrayList<>(ShellWords.split(Launcher.asText(result.replay())));
        int scenario = words.indexOf("run") + 1;
        if (scenario == 0 || scenario == words.size()) {
            return result.scenario() + " --seed " + result.seed();
        }
        words.set(scenario, named(words.get(scenario)));
        int classPath = words.indexOf("--class-path");
        if (classPath > scenario) {
            words.subList(classPath, Math.min(classPath + 2, words.size())).clear();
        }
        return String.join(" ", words.subList(scenario, words.size()));
    }

    /// A file by its path from the working folder, since build servers check out a project now here
    /// and now there; without its extension, since Jenkins takes what stands before the last dot
    /// for a package.
    private static String named(String scenario) {
        var here = Path.of("").toAbsolutePath() + File.separator;
        return (scenario.startsWith(here) ? scenario.substring(here.length()) : scenario)
                .replaceFirst("\\.(yaml|yml|json)$", "");
    }

    private static SimTime decided(Judgement judgement, Result result) {
        return judgement.witness().isPresent()
                ? result.trace().get(judgement.witness().getAsInt()).time()
                : result.outcome().clock();
    }

    private static void testCase(
            String className, String name, Judgement judgement, Result result, XMLStreamWriter xml)
            throws XMLStreamException {
        boolean held = judgement.answer() == Answer.HELD;
        if (held) {
            xml.writeEmptyElement("testcase");
        } else {
            xml.writeStartElement("testcase");
        }
        attribute("classname", className, xml);
        attribute("name", name, xml);
        xml.writeAttribute("time", Timestamps.formatSeconds(decided(judgement, result).nanos()));
        if (held) {
            return;
        }
        var open = result.conclusion().hasPassed() ? "skipped" : "error";
        endTestCase(
                judgement.answer() == Answer.VIOLATED ? "failure" : open,
                Kind.name(judgement.concern()),
                judgement.finding(),
                result,
                xml);
    }

    private static void conclusionCase(String className, Result result, XMLStreamWriter xml)
            throws XMLStreamException {
        var word = result.conclusion().status().word();
        xml.writeStartElement("testcase");
        attribute("classname", className, xml);
        attribute("name", "the run reaches a verdict", xml);
        xml.writeAttribute("time", Timestamps.formatSeconds(result.outcome().clock().nanos()));
        endTestCase(
                "error",
                word,
                result.conclusion().reason().orElse("the run was " + word),
                result,
                xml);
    }

    private static void endTestCase(
            String element, String type, String message, Result result, XMLStreamWriter xml)
            throws XMLStreamException {
        line(xml, 4);
        xml.writeStartElement(element);
        xml.writeAttribute("type", type);
        attribute("message", message, xml);
        xml.writeCharacters(
                permitted(message + "\n\nreproduce: " + Launcher.asText(result.replay()) + "\n"));
        xml.writeEndElement();
        line(xml, 2);
        xml.writeEndElement();
    }

    private static void property(String name, String value, XMLStreamWriter xml)
            throws XMLStreamException {
        line(xml, 4);
        xml.writeEmptyElement("property");
        xml.writeAttribute("name", name);
        attribute("value", value, xml);
    }

    private static void attribute(String name, String value, XMLStreamWriter xml)
            throws XMLStreamException {
        xml.writeAttribute(name, permitted(value));
    }

    /// A text in which the characters that XML 1.0 forbids, even as references, are replaced
    /// ([Char](https://www.w3.org/TR/xml/#charsets)).
    private static String permitted(String text) {
        return text.codePoints()
                .map(character -> isPermitted(character) ? character : REPLACEMENT)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private static boolean isPermitted(int character) {
        return character == '\t'
                || character == '\n'
                || character == '\r'
                || character >= ' ' && character < Character.MIN_SURROGATE
                || character > Character.MAX_SURROGATE && character < 0xFFFE
                || character > 0xFFFF;
    }

    private static void line(XMLStreamWriter xml, int indent) throws XMLStreamException {
        xml.writeCharacters("\n" + " ".repeat(indent));
    }
}
