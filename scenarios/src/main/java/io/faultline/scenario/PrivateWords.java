package io.faultline.scenario;

import io.faultline.kernel.Observation;
import io.faultline.kernel.Retelling;
import io.faultline.kernel.Trace;
import io.faultline.model.RecordCopier;
import io.faultline.model.history.DiskLoss;
import io.faultline.model.observation.CallObserved;
import io.faultline.model.observation.DiskObserved.FileCallStalled;
import io.faultline.model.observation.ProgramObserved.SubprocessExited;
import io.faultline.model.observation.ProgramObserved.SubprocessNotFound;
import io.faultline.model.observation.SystemCallObserved;
import io.faultline.report.Unchecked;
import io.faultline.report.verdict.Judgement;
import io.faultline.report.verdict.Note;
import io.faultline.report.verdict.Verdict;
import io.faultline.scenario.program.PrivateValues;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Masks text from [PrivateValues] and private files in a run that has been judged. Programs put
/// secrets into files of settings, command lines, routes and file names.
final class PrivateWords {

    private static final String MASK = "(private)";

    /// Shorter values, such as `1` or `on`, are in most texts by chance.
    private static final int MIN_LENGTH = 4;

    private static final int MAX_LENGTH = 8;
    private static final int BUFFER_BYTES = 1 << 16;

    /// A program may use any part of a file, and a quote may end within a value. So pieces are
    /// enough: of each long word, of a whole short one, or the beginning of a value with symbols.
    private static final List<Pattern> PIECES =
            List.of(
                    Pattern.compile("(\\p{Alnum}{8}|(?<!\\p{Alnum})\\p{Alnum}{4,7})"),
                    Pattern.compile("(?<![^\\s=:\"'])(?=([!-~&&[^\"'\\\\]]{4,8}))"));

    /// An argument or a segment of a path.
    private static final Pattern WORD = Pattern.compile("[^\\s/']+");

    private static final List<Class<? extends Observation>> EVENTS =
            List.of(
                    SubprocessExited.class,
                    SubprocessNotFound.class,
                    CallObserved.class,
                    SystemCallObserved.class,
                    FileCallStalled.class);

    /// The shortest pieces of the run's texts. A file may be large, so only what fits them is kept.
    private final Set<String> used = new HashSet<>();

    private final Set<String> found = new HashSet<>();
    private String scenarioText = "";

    PrivateWords(Scenario scenario, Trace trace, List<DiskLoss> losses) {
        Stream.concat(
                        EVENTS.stream().flatMap(trace::all),
                        losses.stream().flatMap(it -> it.changes().stream()))
                .flatMap(it -> Stream.of(RecordCopier.components((Record) it)))
                .filter(String.class::isInstance)
                .distinct()
                .forEach(it -> piecesOf((String) it, MIN_LENGTH).forEach(used::add));
        if (!used.isEmpty() && scenario.system() instanceof Programs programs) {
            scenarioText = ScenarioWriter.write(scenario);
            programs.programs().values().stream()
                    .flatMap(PrivateValues::valuesOf)
                    .forEach(this::read);
            Unchecked.run(() -> readPrivateFiles(scenario));
        }
    }

    private void readPrivateFiles(Scenario scenario) throws IOException {
        for (var file : ScenarioPathRewriter.privateFiles(scenario)) {
            try (var in = Files.newInputStream(file)) {
                var text = "";
                for (byte[] bytes; (bytes = in.readNBytes(BUFFER_BYTES)).length > 0; read(text)) {
                    text = text.substring(Math.max(0, text.length() - MAX_LENGTH));
                    text += new String(bytes, StandardCharsets.ISO_8859_1);
                }
            }
        }
    }

    private void read(String text) {
        PIECES.stream()
                .flatMap(it -> it.matcher(text).results().map(piece -> piece.group(1)))
                .filter(it -> piecesOf(it, MIN_LENGTH).allMatch(used::contains))
                .forEach(found::add);
    }

    private static Stream<String> piecesOf(String text, int length) {
        return IntStream.rangeClosed(length, text.length())
                .mapToObj(end -> text.substring(end - length, end));
    }

    /// A copy of a trace, a verdict, the losses of disks, or a part of these.
    @SuppressWarnings("unchecked")
    <T> T conceal(T value) {
        return found.isEmpty() ? value : (T) copyOf(value);
    }

    private Object copyOf(Object value) {
        return switch (value) {
            case Trace trace -> Retelling.of(trace, it -> conceal(it.what()));
            case List<?> list -> list.stream().map(this::copyOf).toList();
            case String text ->
                    WORD.matcher(text).replaceAll(it -> isPrivate(it.group()) ? MASK : "$0");
            case DiskLoss.LostWrite write when isPrivate(write.data()) ->
                    copyOfParts(RecordCopier.in(write, "data", MASK));
            case DiskLoss loss -> RecordCopier.in(loss, "changes", copyOf(loss.changes()));
            case Verdict _, Judgement _, Note _, DiskLoss.Change _ -> copyOfParts((Record) value);
            case Record event when EVENTS.stream().anyMatch(it -> it.isInstance(event)) ->
                    copyOfParts(event);
            default -> value;
        };
    }

    private Object copyOfParts(Record whole) {
        var parts = Stream.of(RecordCopier.components(whole)).map(this::copyOf);
        return RecordCopier.construct(whole.getClass(), parts.toArray());
    }

    /// Results have the scenario anyway, and its words are what a reader goes by.
    private boolean isPrivate(String text) {
        return IntStream.rangeClosed(MIN_LENGTH, MAX_LENGTH)
                        .anyMatch(length -> piecesOf(text, length).anyMatch(found::contains))
                && !scenarioText.contains(text);
    }
}
