package io.faultline.scenario;

import io.faultline.kernel.Observation;
import io.faultline.kernel.Retelling;
import io.faultline.kernel.Trace;
import io.faultline.model.RecordCopier;
import io.faultline.model.history.DiskLoss;
import io.faultline.model.observation.CallObserved;
import io.faultline.model.observation.DiskObserved.FileCallStalled;
import io.faultline.model.observation.ProgramObserved;
import io.faultline.model.observation.SystemCallObserved;
import io.faultline.report.Unchecked;
import io.faultline.report.verdict.Judgement;
import io.faultline.report.verdict.Note;
import io.faultline.report.verdict.Verdict;
import io.faultline.scenario.program.PrivateValues;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Masks text from [PrivateValues] and private files in a run that has been judged. Programs put
/// secrets into files of settings, command lines, routes and file names.
///
/// A program may use any part of a file, and a quote may end within a value. So texts are compared
/// by their pieces of up to eight ASCII characters, each packed into a `long` for speed.
final class PrivateWords {

    private static final String MASK = "(private)";
    private static final int BUFFER_BYTES = 1 << 16;
    private static final int FILTER_PRIME = 16_777_213;

    /// Shorter values, such as `1` or `on`, are in most texts by chance.
    private static final int MIN_BITS = 4 * Byte.SIZE;

    /// An argument or a segment of a path.
    private static final Pattern WORD = Pattern.compile("[^\\s/']+");

    private static final List<Class<? extends Observation>> EVENTS =
            List.of(
                    ProgramObserved.SubprocessExited.class,
                    ProgramObserved.SubprocessNotFound.class,
                    CallObserved.class,
                    SystemCallObserved.class,
                    FileCallStalled.class);

    private final Set<Long> found = new HashSet<>();
    private String scenarioText = "";
    private long last;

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
            scenarioText = ScenarioWriter.write(scenario);
            var values = programs.programs().values().stream().flatMap(PrivateValues::valuesOf);
            values.forEach(it -> read((it + " ").getBytes(StandardCharsets.UTF_8)));
            Unchecked.run(() -> readPrivateFiles(scenario));
        }
    }

    private void readPrivateFiles(Scenario scenario) throws IOException {
        for (var file : ScenarioPathRewriter.privateFiles(scenario)) {
            try (var in = Files.newInputStream(file)) {
                for (byte[] bytes; (bytes = in.readNBytes(BUFFER_BYTES)).length > 0; ) {
                    read(bytes);
                }
            }
            read(new byte[1]); // This ends its last word.
        }
    }

    /// Fewer than eight characters count only if they are not part of a longer word.
    private void read(byte[] bytes) {
        for (byte next : bytes) {
            for (int bits = MIN_BITS;
                    !Character.isLetterOrDigit(next) && bits < Long.SIZE;
                    bits += Byte.SIZE) {
                if (!Character.isLetterOrDigit((byte) (last >>> bits))) {
                    keepIfUsed(bits);
                }
            }
            last = next <= ' ' ? 0 : last << Byte.SIZE | next;
            keepIfUsed(Long.SIZE);
        }
    }

    private void keepIfUsed(int bits) {
        long piece = tail(last, bits);
        if (piece != 0 && used.get(Math.floorMod(piece, FILTER_PRIME))) {
            found.add(piece);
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
        return piecesOf(text).anyMatch(found::contains) && !scenarioText.contains(text);
    }
}
