package io.faultline.scenario;

import io.faultline.kernel.Annotation;
import io.faultline.kernel.Observation;
import io.faultline.kernel.Retelling;
import io.faultline.kernel.Trace;
import io.faultline.model.RecordCopier;
import io.faultline.model.effect.EffectReport;
import io.faultline.model.fault.IncompleteRecovery;
import io.faultline.model.history.DiskLoss;
import io.faultline.model.observation.CallObserved;
import io.faultline.model.observation.DiskObserved.FileCallStalled;
import io.faultline.model.observation.ProgramObserved;
import io.faultline.model.observation.SystemCallObserved;
import io.faultline.report.Unchecked;
import io.faultline.report.verdict.Judgement;
import io.faultline.report.verdict.Note;
import io.faultline.report.verdict.Verdict;
import io.faultline.scenario.program.PrivateFiles;
import io.faultline.scenario.program.PrivateValues;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Masks text from [PrivateValues] and private files in a run that has been judged. Programs put
/// secrets into files of settings, command lines, routes and file names.
///
/// A program may use any part of a file, and a quote may end within a value. So texts are compared
/// by their pieces of up to eight ASCII characters, each packed into a `long` for speed.
public final class PrivateWords {

    public static final String MASK = "(private)";
    private static final int FILTER_PRIME = 16_777_213;

    /// Each run reads the files again, and larger ones hold data rather than settings.
    private static final int MAX_FILE_BYTES = 1 << 20;

    /// An ignored log or dump has these too, and a search chooses its faults by them.
    private static final String VERBS =
            "HEAD POST PATCH DELETE OPTIONS SELECT FROM INSERT INTO UPDATE BEGIN COMMIT ROLLBACK ";

    /// Shorter values, such as `1` or `on`, are in most texts by chance.
    private static final int MIN_BITS = 4 * Byte.SIZE;

    /// An argument or a segment of a path.
    public static final Pattern WORD = Pattern.compile("[^\\s/']+");

    private static final List<Class<? extends Observation>> EVENTS =
            List.of(
                    ProgramObserved.SubprocessExited.class,
                    ProgramObserved.SubprocessNotFound.class,
                    CallObserved.class,
                    SystemCallObserved.class,
                    FileCallStalled.class);

    private final Set<Long> found = new HashSet<>();

    /// These count only in quotes, because a program's code has all of its ordinary routes.
    private final Set<Long> foundInCode = new HashSet<>();

    private String publicText = "";

    /// The hashes of the run's pieces. Only those that fit are kept of a file, which may be large.
    private final BitSet used = new BitSet();

    PrivateWords(Scenario scenario, Trace trace, List<DiskLoss> losses) {
        Stream.concat(
                        EVENTS.stream().flatMap(trace::all),
                        losses.stream().flatMap(it -> it.changes().stream()))
                .flatMap(it -> Stream.of(RecordCopier.components((Record) it)))
                .filter(String.class::isInstance)
                .flatMapToLong(it -> piecesOf((String) it))
                .forEach(it -> used.set(Math.floorMod(it, FILTER_PRIME)));
        if (!used.isEmpty() && scenario.system() instanceof Programs programs) {
            publicText = VERBS + ScenarioWriter.write(scenario);
            var values = programs.programs().values().stream().flatMap(PrivateValues::valuesOf);
            values.forEach(it -> read(it.getBytes(StandardCharsets.UTF_8), found));
            Unchecked.run(() -> readPrivateFiles(scenario));
        }
    }

    private void readPrivateFiles(Scenario scenario) throws IOException {
        for (var file : ScenarioPathRewriter.privateFiles(scenario)) {
            try (var in = Files.newInputStream(file)) {
                read(
                        in.readNBytes(MAX_FILE_BYTES),
                        PrivateFiles.isCode(file) ? foundInCode : found);
            }
        }
    }

    /// Fewer than eight characters count only if they are not part of a longer word.
    private void read(byte[] bytes, Set<Long> pieces) {
        long last = 0;
        for (byte next : Arrays.copyOf(bytes, bytes.length + 1)) { // The zero ends the last word.
            for (int bits = MIN_BITS;
                    !Character.isLetterOrDigit(next) && bits < Long.SIZE;
                    bits += Byte.SIZE) {
                if (!Character.isLetterOrDigit((byte) (last >>> bits))) {
                    keepIfUsed(tail(last, bits), pieces);
                }
            }
            last = next <= ' ' ? 0 : last << Byte.SIZE | next;
            keepIfUsed(tail(last, Long.SIZE), pieces);
        }
    }

    private void keepIfUsed(long piece, Set<Long> pieces) {
        if (piece != 0 && used.get(Math.floorMod(piece, FILTER_PRIME))) {
            pieces.add(piece);
        }
    }

    /// Zero if there are fewer characters.
    private static long tail(long bytes, int bits) {
        return bytes >>> bits - Byte.SIZE == 0 ? 0 : bytes & -1L >>> Long.SIZE - bits;
    }

    private static LongStream piecesOf(String text) {
        var pieces = LongStream.builder();
        long bytes = 0;
        for (byte next : text.getBytes(StandardCharsets.US_ASCII)) {
            bytes = bytes << Byte.SIZE | next;
            for (int bits = MIN_BITS; bits <= Long.SIZE; bits += Byte.SIZE) {
                pieces.add(tail(bytes, bits));
            }
        }
        return pieces.build();
    }

    /// A copy of a trace, a verdict, the losses of disks, or a part of these.
    @SuppressWarnings("unchecked")
    <T> T conceal(T value) {
        return found.isEmpty() && foundInCode.isEmpty() ? value : (T) copyOf(value);
    }

    private Object copyOf(Object value) {
        return switch (value) {
            case Trace trace -> copyOfTrace(trace);
            case Optional<?> optional -> optional.map(this::copyOf);
            case List<?> list -> list.stream().map(this::copyOf).toList();
            case String text ->
                    WORD.matcher(text).replaceAll(it -> isIn(found, it.group()) ? MASK : "$0");
            case DiskLoss.LostWrite write
                    when isIn(found, write.data()) || isIn(foundInCode, write.data()) ->
                    copyOfParts(RecordCopier.in(write, "data", MASK));
            case DiskLoss loss -> RecordCopier.in(loss, "changes", copyOf(loss.changes()));
            case Verdict _, Judgement _, Note _, DiskLoss.Change _ -> copyOfParts((Record) value);
            case Record whole when mayHaveNames(whole) -> copyOfParts(whole);
            default -> value;
        };
    }

    /// The annotations from which a search learns about calls are at the first entry.
    private Trace copyOfTrace(Trace trace) {
        var copy = Retelling.of(trace, it -> conceal(it.what()));
        Stream.of(EffectReport.class, IncompleteRecovery.class)
                .flatMap(it -> Annotation.at(trace, 0, it).stream())
                .forEach(it -> new Annotation<>(copy.get(0), copyOfParts(it)).attachTo(copy));
        return copy;
    }

    private static boolean mayHaveNames(Record whole) {
        return whole instanceof IncompleteRecovery.Activity
                || whole.getClass().getPackage().equals(EffectReport.class.getPackage())
                || EVENTS.stream().anyMatch(it -> it.isInstance(whole));
    }

    private Object copyOfParts(Record whole) {
        var parts = Stream.of(RecordCopier.components(whole)).map(this::copyOf);
        return RecordCopier.construct(whole.getClass(), parts.toArray());
    }

    /// Results have the scenario anyway, and its words are what a reader goes by.
    private boolean isIn(Set<Long> pieces, String text) {
        return piecesOf(text).anyMatch(pieces::contains) && !publicText.contains(text);
    }
}
