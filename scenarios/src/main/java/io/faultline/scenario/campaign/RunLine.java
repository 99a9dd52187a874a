package io.faultline.scenario.campaign;

import io.faultline.kernel.Outcome;
import io.faultline.kernel.SimTime;
import io.faultline.model.Kind;
import io.faultline.report.impact.Impact;
import io.faultline.report.json.Json;
import io.faultline.report.json.RecordJson;
import io.faultline.report.metric.Frequency;
import io.faultline.report.metric.Measurement;
import io.faultline.report.metric.Most;
import io.faultline.report.metric.Ratio;
import io.faultline.report.metric.Samples;
import io.faultline.report.metric.Tally;
import io.faultline.report.program.LogProfile;
import io.faultline.report.verdict.Answer;
import io.faultline.report.verdict.Hint;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.InputCoercionException;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/// Writes a [RunRecord] as a line of `runs.ndjson`, and reads the lines of every release.
final class RunLine {

    /// What every line begins with.
    static final String BEGIN = "{\"schemaVersion\":";

    /// Enough for a run without measurements.
    private static final int USUAL_LENGTH = 1024;

    // The fields of the line that is being read; null until a required one has come.
    private Integer cell;
    private Long seed;
    private String fingerprint;
    private String eventHash;
    private Answer answer;
    private Integer exitCode;
    private Signature signature;
    private SequencedMap<String, String> findings;
    private Outcome.Ending ending;
    private Long virtualTime;
    private Long events;
    private List<Integer> effective;
    private Coverage coverage;
    private SequencedMap<String, Measurement> measurements;
    private Boolean vacuous;
    private Boolean twice;
    private final SequencedMap<String, String> found = new LinkedHashMap<>();
    private List<RunRecord.Violation> violations = List.of();
    private List<Hint> hints = List.of();
    private boolean safetyOnly;
    private SearchAssertions assertions = SearchAssertions.NONE;
    private Optional<Impact> impact = Optional.empty();
    private Optional<Guidance> guidance = Optional.empty();
    private Optional<LogProfile> log = Optional.empty();

    /// What a log needs to know of a line.
    record Head(RunLog.Key key, boolean isClean) {}

    private RunLine() {}

    /// The line in UTF-8, without its end.
    static byte[] write(RunRecord run) {
        var bytes = new ByteArrayOutputStream(USUAL_LENGTH);
        try (var json = Json.compact(bytes)) {
            json.writeStartObject();
            json.writeNumberProperty("schemaVersion", RunRecord.SCHEMA_VERSION);
            json.writeNumberProperty("cell", run.cell());
            json.writeNumberProperty("seed", run.seed());
            json.writeStringProperty("fingerprint", run.fingerprint());
            json.writeStringProperty("eventHash", HexFormat.of().toHexDigits(run.eventHash()));
            json.writeStringProperty("answer", Kind.name(run.answer()));
            json.writeNumberProperty("exitCode", run.exitCode());
            json.writeStringProperty("signature", run.signature().text());
            write(json, "findings", run.findings());
            if (!run.found().isEmpty()) {
                write(json, "found", run.found());
            }
            if (!run.violations().isEmpty()) {
                write(json, "violations", run.violations());
            }
            if (!run.hints().isEmpty()) {
                write(json, "hints", run.hints());
            }
            if (run.safetyOnly()) {
                json.writeBooleanProperty("safetyOnly", true);
            }
            json.writeStringProperty("ending", Kind.name(run.outcome().ending()));
            json.writeNumberProperty("virtualTime", run.outcome().clock().nanos());
            json.writeNumberProperty("events", run.outcome().events());
            json.writeArrayPropertyStart("effective");
            for (int fault : run.effective()) {
                json.writeNumber(fault);
            }
            json.writeEndArray();
            json.writeObjectPropertyStart("coverage");
            run.coverage().runs().forEach((kind, phases) -> writeCounts(json, kind, phases));
            json.writeEndObject();
            json.writeObjectPropertyStart("measurements");
            run.measurements().forEach((name, it) -> write(json, name, toValue(it)));
            json.writeEndObject();
            json.writeBooleanProperty("vacuous", run.vacuous());
            json.writeBooleanProperty("twice", run.twice());
            if (!run.assertions().runs().isEmpty()) {
                writeCounts(json, "assertions", run.assertions().runs());
            }
            run.impact().ifPresent(it -> write(json, "impact", it));
            run.guidance().ifPresent(it -> write(json, "guidance", it));
            run.log().ifPresent(it -> write(json, "log", it));
            json.writeEndObject();
        }
        return bytes.toByteArray();
    }

    private static void write(JsonGenerator json, String name, Object value) {
        json.writeName(name);
        RecordJson.value(json, value);
    }

    private static void writeCounts(JsonGenerator json, String name, Map<String, Long> counts) {
        json.writeObjectPropertyStart(name);
        counts.forEach((key, count) -> json.writeNumberProperty(key, count));
        json.writeEndObject();
    }

    private static Object toValue(Measurement measurement) {
        return switch (measurement) {
            case Tally(long count) -> count;
            case Most(long number) -> List.of(number);
            case Ratio(long hits, long of) -> List.of(hits, of);
            case Frequency frequency -> frequency;
            case Samples samples -> PackedBytes.pack(samples.encode());
        };
    }

    /// Reads only the beginning of a line; empty unless it is that of a record of this schema.
    static Optional<Head> head(byte[] text) {
        var line = new RunLine();
        int version = 0;
        try (var json = Json.parser(text)) {
            json.nextToken();
            expect(json, JsonToken.START_OBJECT);
            while (line.signature == null) {
                var name = required(nextField(json), "signature");
                switch (name) {
                    case "schemaVersion" -> version = json.getIntValue();
                    case "cell", "seed", "signature" -> line.readField(name, json);
                    default -> json.skipChildren();
                }
            }
            var key = new RunLog.Key(required(line.cell, "cell"), required(line.seed, "seed"));
            return version == RunRecord.SCHEMA_VERSION
                    ? Optional.of(new Head(key, line.signature.isClean()))
                    : Optional.empty();
        } catch (JacksonException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// Whether a line is one JSON value, as a torn one is not.
    static boolean isWhole(byte[] text) {
        try (var json = Json.parser(text)) {
            json.nextToken();
            json.skipChildren();
            return json.nextToken() == null;
        } catch (JacksonException _) {
            return false;
        }
    }

    /// @throws IllegalArgumentException if the text is no record
    static RunRecord read(byte[] text) {
        try (var json = Json.parser(text)) {
            var line = new RunLine();
            json.nextToken();
            expect(json, JsonToken.START_OBJECT);
            for (var name = nextField(json); name != null; name = nextField(json)) {
                try {
                    line.readField(name, json);
                } catch (InputCoercionException e) {
                    throw new IllegalArgumentException(invalidField(name), e);
                }
            }
            if (json.nextToken() != null) {
                throw new IllegalArgumentException("a line must have one run record; got more");
            }
            return line.toRecord();
        } catch (IllegalArgumentException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new IllegalArgumentException("invalid run record", e);
        }
    }

    private void readField(String name, JsonParser json) {
        switch (name) {
            case "cell" -> cell = json.getIntValue();
            case "seed" -> seed = json.getLongValue();
            case "fingerprint" -> fingerprint = text(json);
            case "eventHash" -> eventHash = text(json);
            case "answer" -> answer = Fields.constant(Answer.class, text(json));
            case "exitCode" -> exitCode = json.getIntValue();
            case "signature" -> {
                var text = text(json);
                signature = text.isEmpty() ? Signature.CLEAN : new Signature(text);
            }
            case "findings" -> findings = readMap(json, new LinkedHashMap<>(), RunLine::text);
            case "found" -> readMap(json, found, RunLine::text);
            case "violations" -> violations = readRecords(json, RunRecord.Violation.class);
            case "hints" -> hints = readRecords(json, Hint.class);
            case "safetyOnly" -> safetyOnly = json.getBooleanValue();
            case "ending" -> ending = Fields.constant(Outcome.Ending.class, text(json));
            case "virtualTime" -> virtualTime = json.getLongValue();
            case "events" -> events = json.getLongValue();
            case "effective" -> effective = readNumbers(json);
            case "coverage" ->
                    coverage = new Coverage(readMap(json, new TreeMap<>(), RunLine::readCounts));
            case "measurements" ->
                    measurements = readMap(json, new LinkedHashMap<>(), RunLine::readMeasurement);
            case "vacuous" -> vacuous = json.getBooleanValue();
            case "twice" -> twice = json.getBooleanValue();
            case "assertions" -> assertions = new SearchAssertions(readCounts(json));
            case "impact" -> impact = readRecord(json, Impact.class);
            case "guidance" -> guidance = readRecord(json, Guidance.class);
            case "log" -> log = readRecord(json, LogProfile.class);
            default -> json.skipChildren();
        }
    }

    private RunRecord toRecord() {
        return new RunRecord(
                required(cell, "cell"),
                required(seed, "seed"),
                required(fingerprint, "fingerprint"),
                Long.parseUnsignedLong(required(eventHash, "eventHash"), 16),
                required(answer, "answer"),
                required(exitCode, "exitCode"),
                required(signature, "signature"),
                required(findings, "findings"),
                found,
                violations,
                hints,
                safetyOnly,
                new Outcome(
                        required(ending, "ending"),
                        new SimTime(required(virtualTime, "virtualTime")),
                        required(events, "events")),
                required(effective, "effective"),
                required(coverage, "coverage"),
                required(measurements, "measurements"),
                required(vacuous, "vacuous"),
                required(twice, "twice"),
                assertions,
                impact,
                guidance,
                log);
    }

    private static <T> T required(T value, String name) {
        if (value == null) {
            throw new IllegalArgumentException(invalidField(name));
        }
        return value;
    }

    private static String invalidField(String name) {
        return "the JSON field '" + name + "' is missing or invalid";
    }

    /// Moves to the value of the next field.
    ///
    /// @return its name; null at the end of the object
    private static String nextField(JsonParser json) {
        var name = json.nextName();
        if (name != null) {
            json.nextToken();
        }
        return name;
    }

    private static <V, M extends Map<String, V>> M readMap(
            JsonParser json, M map, Function<JsonParser, V> value) {
        expect(json, JsonToken.START_OBJECT);
        for (var name = nextField(json); name != null; name = nextField(json)) {
            map.put(name, value.apply(json));
        }
        return map;
    }

    private static SortedMap<String, Long> readCounts(JsonParser json) {
        return readMap(json, new TreeMap<>(), JsonParser::getLongValue);
    }

    private static List<Integer> readNumbers(JsonParser json) {
        expect(json, JsonToken.START_ARRAY);
        var numbers = new ArrayList<Integer>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            numbers.add(json.getIntValue());
        }
        return numbers;
    }

    private static Measurement readMeasurement(JsonParser json) {
        var value = Fields.value(json);
        return switch (value) {
            case Long count -> new Tally(count);
            case List<?> most when most.size() == 1 -> new Most((Long) most.getFirst());
            case List<?> ratio -> new Ratio((Long) ratio.get(0), (Long) ratio.get(1));
            case Fields rate -> new Frequency(rate.number("count"), rate.number("micros"));
            case String samples -> Samples.decode(PackedBytes.unpack(samples));
            default -> throw new IllegalArgumentException("invalid measurement: " + value);
        };
    }

    private static <R extends Record> Optional<R> readRecord(JsonParser json, Class<R> type) {
        return Optional.of(((Fields) Fields.value(json)).as(type));
    }

    private static <R extends Record> List<R> readRecords(JsonParser json, Class<R> type) {
        return ((List<?>) Fields.value(json)).stream().map(it -> ((Fields) it).as(type)).toList();
    }

    private static String text(JsonParser json) {
        expect(json, JsonToken.VALUE_STRING);
        return json.getString();
    }

    private static void expect(JsonParser json, JsonToken token) {
        if (!json.hasToken(token)) {
            throw new IllegalArgumentException(
                    "invalid run record: expected " + token + "; got " + json.currentToken());
        }
    }
}
