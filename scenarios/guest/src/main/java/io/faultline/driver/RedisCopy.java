package io.faultline.driver;

import io.faultline.driver.RedisPipeline.Reply;
import io.faultline.jdk.GuestReport.TablesRead.Skipped;
import io.faultline.jdk.TableRow;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A copy of the lasting keys of one Redis server. The keys of one [pattern][RedisKeys#patternOf]
/// form a table, with a row for each string, field, member or element.
final class RedisCopy implements StoreCopy {
    static final String QUEUES = "they are queues of jobs or messages";

    /// All keys are read whenever one has changed.
    private static final int MAX_KEYS = 10_000;

    private static final String VALUE = "value";

    /// Decoding substitutes it for bytes that are not valid UTF-8.
    private static final int REPLACEMENT_CHARACTER = 0xFFFD;

    /// The replies of `PTTL`.
    private static final String NO_EXPIRY = "-1";

    private static final String NO_KEY = "-2";

    /// While these fields of `INFO` stay the same, so does the data.
    private static final List<String> VERSION_FIELDS =
            List.of("run_id", "role", "rdb_changes_since_last_save", "rdb_last_save_time");

    private final DriverArguments settings;
    private final String host;
    private final SortedMap<String, Skipped> skipped = new TreeMap<>();
    private final SortedSet<String> stringTables = new TreeSet<>();

    /// Whether only expiring keys had a [Key#form] when it was first seen; looked up, never
    /// iterated. A key of such a form is left out even between its `INCR` and its `EXPIRE`.
    private final Map<List<String>, Boolean> expiring = new HashMap<>();

    /// Their oldest entries may be trimmed at any time; looked up, never iterated.
    private final Set<String> streamTables = new HashSet<>();

    /// The types for which the server reports trimming, without naming the key. A write to a full
    /// key would differ from earlier writes. Looked up, never iterated.
    private final Set<String> trimmedTypes = new HashSet<>();

    private final IdCounters idCounters = new IdCounters();

    /// Null until it is needed, and after an error.
    private RedisPipeline connection;

    private List<String> version = List.of();
    private Map<TableRow, Integer> copies = Map.of();

    /// @param bytes its name, as [RedisPipeline] has it
    private record Key(String database, String bytes, String type, boolean expires) {
        String name() {
            return textOf(bytes);
        }

        List<String> form() {
            return List.of(table(), type);
        }

        String table() {
            return "Redis " + RedisKeys.patternOf(name());
        }
    }

    RedisCopy(String host, DriverArguments settings) {
        this.host = host;
        this.settings = settings;
    }

    private static String textOf(String bytes) {
        return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    /// Binary data is written in hexadecimal, because different bytes would give the same text.
    private static String valueOf(String bytes) {
        var text = textOf(bytes);
        return text.indexOf(REPLACEMENT_CHARACTER) < 0
                ? text
                : "0x" + HexFormat.of().formatHex(bytes.getBytes(StandardCharsets.ISO_8859_1));
    }

    String host() {
        return host;
    }

    @Override
    public List<Skipped> skipped() {
        return List.copyOf(skipped.values());
    }

    /// The tables with plain strings, which is how caches are stored.
    SortedSet<String> stringTables() {
        return stringTables;
    }

    @Override
    public void refresh(Consumer<TableRow> removed, Consumer<TableRow> added)
            throws RequestException {
        var before = copies;
        try {
            readIfChanged();
        } catch (IOException e) {
            if (connection != null) {
                connection.close();
                connection = null;
            }
            throw new RequestException("reading Redis on " + host + " failed: " + e.getMessage());
        }
        reportSurplus(
                before,
                copies,
                it -> {
                    if (!streamTables.contains(it.table())) {
                        removed.accept(it);
                    }
                });
        reportSurplus(copies, before, added);
    }

    private static void reportSurplus(
            Map<TableRow, Integer> rows, Map<TableRow, Integer> others, Consumer<TableRow> report) {
        rows.forEach((row, count) ->
                IntStream.range(others.getOrDefault(row, 0), count)
                        .forEach(_ -> report.accept(row)));
    }

    private void readIfChanged() throws IOException {
        connect();
        var info = readInfo("INFO");
        var current = VERSION_FIELDS.stream().map(it -> info.getOrDefault(it, "")).toList();
        if (current.equals(version)) {
            return;
        }
        var used = readInfo("INFO", "commandstats");
        if (used.containsKey("cmdstat_ltrim")) {
            trimmedTypes.add("list");
        }
        if (used.containsKey("cmdstat_zremrangebyrank")
                || used.containsKey("cmdstat_zremrangebyscore")) {
            trimmedTypes.add("zset");
        }
        var contents = new LinkedHashMap<Key, Reply>();
        for (var database : databasesIn(info)) {
            connection.send("SELECT", database).orThrow();
            var keys = withoutExempt(listKeys(database));
            var replies = connection.send(keys.stream().map(RedisCopy::commandToRead).toList());
            for (int i = 0; i < keys.size(); i++) {
                replies.get(i).orThrow();
                contents.put(keys.get(i), replies.get(i));
            }
        }
        idCounters.beginRead(namesIn(contents));
        var rows = new LinkedHashMap<TableRow, Integer>();
        contents.forEach(
                (key, reply) -> rowsOf(key, reply).forEach(it -> rows.merge(it, 1, Integer::sum)));
        copies = rows;
        version = current;
    }

    private static List<IdCounters.Name> namesIn(Map<Key, Reply> contents) {
        var names = new ArrayList<IdCounters.Name>();
        contents.forEach((key, content) -> {
            var reply = content.strings();
            var table = key.table();
            names.add(new IdCounters.Name(table, List.of(key.database), key.bytes));
            for (int i = 0; "hash".equals(key.type) && i < reply.size(); i += 2) {
                names.add(
                        new IdCounters.Name(table, List.of(key.database, key.bytes), reply.get(i)));
            }
        });
        return names;
    }

    private void connect() throws IOException {
        if (connection == null) {
            connection =
                    new RedisPipeline(
                            host, settings.requiredInt("port"), settings.duration("timeout"));
            var password = settings.optionalText("password");
            if (password.isPresent()) { // If it is wrong, the next command says so.
                var bytes = password.get().getBytes(StandardCharsets.UTF_8);
                connection.send("AUTH", new String(bytes, StandardCharsets.ISO_8859_1));
            }
        }
    }

    private SortedMap<String, String> readInfo(String... command) throws IOException {
        var fields = new TreeMap<String, String>();
        String.join("", connection.send(command).orThrow())
                .lines()
                .map(it -> it.split(":", 2))
                .filter(it -> it.length == 2)
                .forEach(it -> fields.put(it[0], it[1]));
        if ("1".equals(fields.get("loading"))) {
            throw new IOException("it is loading its data");
        }
        return fields;
    }

    /// Empty for a replica, which only copies the databases of its primary.
    private static List<String> databasesIn(Map<String, String> info) {
        if (!"master".equals(info.get("role"))) {
            return List.of();
        }
        return info.keySet().stream()
                .filter(it -> it.startsWith("db") && info.get(it).startsWith("keys="))
                .map(it -> it.substring("db".length()))
                .toList();
    }

    private List<Key> listKeys(String database) throws IOException {
        var names = connection.send("KEYS", "*").orThrow().stream().sorted().toList();
        if (names.size() > MAX_KEYS) {
            throw new IOException(
                    String.format(
                            Locale.ROOT, "database %s has more than %,d keys", database, MAX_KEYS));
        }
        var replies =
                connection.send(
                        names.stream()
                                .flatMap(it -> Stream.of(List.of("TYPE", it), List.of("PTTL", it)))
                                .toList());
        var keys = new ArrayList<Key>();
        for (int i = 0; i < names.size(); i++) {
            var type = replies.get(2 * i).orThrow().getFirst();
            var expiry = replies.get(2 * i + 1).orThrow().getFirst();
            if (!NO_KEY.equals(expiry) && !"none".equals(type)) {
                keys.add(new Key(database, names.get(i), type, !NO_EXPIRY.equals(expiry)));
            }
        }
        return keys;
    }

    private List<Key> withoutExempt(List<Key> keys) throws IOException {
        keys.stream()
                .filter(it -> !it.expires)
                .forEach(it -> expiring.putIfAbsent(it.form(), false));
        var kept = new ArrayList<Key>();
        for (var key : keys) {
            var exemption =
                    expiring.computeIfAbsent(key.form(), _ -> true) || key.expires
                            ? Optional.of("they expire")
                            : RedisKeys.exemption(key.name());
            if (exemption.isPresent()) {
                skip(key, exemption.get());
            } else if (commandToRead(key).isEmpty()) {
                markUnread(key, "keys of the type " + key.type + " cannot be read");
            } else if (trimmedTypes.contains(key.type)) {
                markUnread(key, "keys of the type " + key.type + " are trimmed on " + host);
            } else if (hasConsumerGroups(key)) {
                skip(key, QUEUES);
            } else {
                kept.add(key);
            }
        }
        return kept;
    }

    private boolean hasConsumerGroups(Key key) throws IOException {
        return "stream".equals(key.type)
                && !connection.send("XINFO", "GROUPS", key.bytes).orThrow().isEmpty();
    }

    private void markUnread(Key key, String reason) {
        skipped.put(key.table(), new Skipped(key.table(), reason, Optional.of(host)));
    }

    private void skip(Key key, String reason) {
        skipped.putIfAbsent(key.table(), new Skipped(key.table(), reason, Optional.empty()));
    }

    /// Empty for the type of a module.
    private static List<String> commandToRead(Key key) {
        return switch (key.type) {
            case "string" -> List.of("GET", key.bytes);
            case "hash" -> List.of("HGETALL", key.bytes);
            case "list" -> List.of("LRANGE", key.bytes, "0", "-1");
            case "set" -> List.of("SMEMBERS", key.bytes);
            case "zset" -> List.of("ZRANGE", key.bytes, "0", "-1", "WITHSCORES");
            case "stream" -> List.of("XRANGE", key.bytes, "-", "+");
            default -> List.of();
        };
    }

    private List<TableRow> rowsOf(Key key, Reply reply) {
        var strings = reply.strings().stream().map(RedisCopy::valueOf).toList();
        var rows = new ArrayList<TableRow>();
        switch (key.type) {
            case "string" -> strings.forEach(it -> addString(key, it, rows));
            case "hash", "zset" -> {
                for (int i = 0; i + 1 < strings.size(); i += 2) {
                    var field = strings.get(i);
                    var column = "hash".equals(key.type) ? RedisKeys.withoutId(field) : "score";
                    rows.add(row(key, field, column, strings.get(i + 1)));
                }
            }
            case "stream" -> {
                streamTables.add(key.table());
                reply.elements().forEach(it -> rows.add(rowOfEntry(key, it)));
            }
            // A member or an element is only ever added or removed.
            default -> strings.forEach(it -> rows.add(row(key, it, VALUE, it)));
        }
        return rows;
    }

    /// An entry of a stream is its id, followed by an array of fields and values.
    private static TableRow rowOfEntry(Key key, Reply entry) {
        var fields = entry.elements().getLast().strings().stream().map(RedisCopy::valueOf).toList();
        var cells = new Cells();
        for (int i = 0; i + 1 < fields.size(); i += 2) {
            var column = RedisKeys.withoutId(fields.get(i));
            cells.addUntyped(column, column, fields.get(i + 1));
        }
        var id = entry.strings().getFirst();
        return new TableRow(key.table(), List.of(key.database, key.bytes, id), cells.byColumn());
    }

    private void addString(Key key, String value, List<TableRow> rows) {
        var number = Cells.numberOf(value);
        if (number.isEmpty()) {
            stringTables.add(key.table());
        } else if (RedisKeys.isSequence(key.name())) {
            skip(key, "they hand out ids");
            return;
        } else if (number.get().scale() == 0) {
            var counter = List.of(key.database, key.bytes);
            var count = idCounters.withoutUnusedIds(counter, number.get().toBigInteger());
            if (idCounters.handsOutIds(counter)) {
                skip(key, "their values name new keys, so their gaps count as unused ids");
            }
            if (!count.equals(number.get().toBigInteger())) {
                rows.add(row(key, "", VALUE, count.toString()));
                return;
            }
        }
        rows.add(row(key, "", VALUE, value));
    }

    private static TableRow row(Key key, String field, String column, String value) {
        var cells = new Cells();
        cells.addUntyped(column, column, value);
        return new TableRow(key.table(), List.of(key.database, key.bytes, field), cells.byColumn());
    }
}
