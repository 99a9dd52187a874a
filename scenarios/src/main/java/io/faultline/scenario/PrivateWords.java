package io.faultline.scenario;

import io.faultline.kernel.Observation;
import io.faultline.kernel.Retelling;
import io.faultline.kernel.Trace;
import io.faultline.model.RecordCopier;
import io.faultline.model.history.DiskLoss;
import io.faultline.model.history.DiskLoss.LostWrite;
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
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Masks text from [PrivateValues] and private files in a run that has been judged. Programs put
/// secrets into files of settings, command lines, routes and file names.
///
/// A program may use any part of a file, and a quote may end within a value. So texts are compared
/// by their pieces of up to eight bytes, each packed into a `long`.
final class PrivateWords {

    private static final String MASK = "(private)";

    /// Shorter values, such as `1` or `on`, are in most texts by chance.
    private static final int MIN_BITS = 4 * Byte.SIZE;

    private static final int BUFFER_BYTES = 1 << 16;

    /// How quotes show the bytes of characters beyond ASCII.
    private static final Pattern ESCAPE = Pattern.compile("\\\\x([89a-f]\\p{XDigit})");

    /// An argument or a segment of a path.
    private static final Pattern WORD = Pattern.compile("[^\\s/']+");

    private static final List<Class<? extends Observation>> EVENTS =
            List.of(
                    SubprocessExited.class,
                    SubprocessNotFound.class,
                    CallObserved.class,
                    SystemCallObserved.class,
                    FileCallStalled.class);

    /// The pieces of the run's texts. No others are kept of a file, which may be large.
    private final Set<Long> used = new HashSet<>();

    private final Set<Long> found = new HashSet<>();
    private String scenarioText = "";
    private long lastBytes;

    PrivateWords(Scenario scenario, Trace trace, List<DiskLoss> losses) {
        Stream.concat(
                        EVENTS.stream().flatMap(trace::all),
                        losses.stream().flatMap(it -> it.changes().stream()))
                .flatMap(it -> Stream.of(RecordCopier.components((Record) it)))
                .filter(String.class::isInstance)
                .distinct()
                .forEach(it -> piecesOf((String) it).forEach(used::add));
        if (!used.isEmpty() && scenario.system() instanceof Programs programs) {
            scenarioText = ScenarioWriter.write(scenario);
            programs.programs().values().stream()
                    .flatMap(PrivateValues::valuesOf)
                    .map(it -> (it + " ").getBytes(StandardCharsets.UTF_8))
                    .forEach(this::read);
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

    /// A piece of less than eight bytes counts only if it lies between separators.
    private void read(byte[] bytes) {
        for (byte next : bytes) {
            for (int bits = MIN_BITS; bits < Long.SIZE && isSeparator(next); bits += Byte.SIZE) {
                if (isSeparator((byte) (lastBytes >>> bits))) {
                    find(lastBytes & (1L << bits) - 1);
                }
            }
            lastBytes = next >= 0 && next <= ' ' ? 0 : lastBytes << Byte.SIZE | next & 0xff;
            if (lastBytes >>> Long.SIZE - Byte.SIZE != 0) {
                find(lastBytes);
            }
        }
    }

    private static boolean isSeparator(byte character) {
        return character >= 0 && !Character.isLetterOrDigit(character);
    }

    private void find(long piece) {
        if (used.contains(piece)) {
            found.add(piece);
        }
    }

    private static LongStream piecesOf(String text) {
        var pieces = LongStream.builder();
        var bytes = new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        long last = 0;
        for (char next : ESCAPE.matcher(bytes).replaceAll(PrivateWords::unescape).toCharArray()) {
            last = last << Byte.SIZE | next;
            for (int bits = MIN_BITS;
                    bits <= Long.SIZE && last >>> bits - Byte.SIZE != 0;
                    bits += Byte.SIZE) {
                pieces.add(last & -1L >>> Long.SIZE - bits);
            }
        }
        return pieces.build();
    }

    private static String unescape(MatchResult escape) {
        return Character.toString(HexFormat.fromHexDigits(escape.group(1)));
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
            case LostWrite write ->
                    RecordCopier.in(
                            write,
                            "file",
                            copyOf(write.file()),
                            "data",
                            isPrivate(write.data()) ? MASK : write.data());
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
