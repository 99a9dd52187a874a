package io.faultline.substitute.postgres;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// The run-time parameters (`SET` and `SHOW`) of one session of the PostgreSQL substitute, with
/// their transactional scoping. Unknown parameters are rejected as unsupported, not ignored.
final class SessionSettings {

    static final String SERVER_VERSION = "18.0";
    static final String ISOLATION_PARAMETER = "transaction_isolation";
    static final String READ_ONLY_PARAMETER = "transaction_read_only";

    private static final Map<String, String> MUTABLE_DEFAULTS =
            Map.ofEntries(
                    Map.entry("application_name", ""),
                    Map.entry("client_min_messages", "notice"),
                    Map.entry("default_transaction_isolation", "read committed"),
                    Map.entry("default_transaction_read_only", "off"),
                    Map.entry("extra_float_digits", "1"),
                    Map.entry("idle_in_transaction_session_timeout", "0"),
                    Map.entry("lock_timeout", "0"),
                    Map.entry("role", "none"),
                    Map.entry("search_path", "\"$user\", public"),
                    Map.entry("statement_timeout", "0"),
                    Map.entry("timezone", "UTC"));

    private static final Map<String, String> FIXED_SETTINGS =
            Map.ofEntries(
                    Map.entry("client_encoding", "UTF8"),
                    Map.entry("datestyle", "ISO, MDY"),
                    Map.entry("integer_datetimes", "on"),
                    Map.entry("intervalstyle", "postgres"),
                    Map.entry("max_connections", Integer.toString(PostgresServer.MAX_CONNECTIONS)),
                    Map.entry("max_index_keys", "32"),
                    Map.entry("server_encoding", "UTF8"),
                    Map.entry("server_version", SERVER_VERSION),
                    Map.entry("server_version_num", "180000"),
                    Map.entry("standard_conforming_strings", "on"),
                    Map.entry("synchronous_commit", "on"));

    private final Map<String, String> initialValues = new HashMap<>(MUTABLE_DEFAULTS);
    private final Map<String, String> committedValues = new HashMap<>();
    private final Map<String, String> pendingValues = new HashMap<>();
    private final Map<String, String> transactionLocalValues = new HashMap<>();

    /// Makes the current values those to which `RESET` returns.
    void keepAsInitial() {
        initialValues.putAll(pendingValues);
        pendingValues.clear();
    }

    /// @param value null for the default
    /// @param isLocal whether it lasts only until the end of the transaction
    void set(String parameter, String value, boolean isLocal) {
        var name = parameter.toLowerCase(Locale.ROOT);
        var text = value == null ? initialValues.getOrDefault(name, "") : value;
        if (name.equals(ISOLATION_PARAMETER) || name.equals(READ_ONLY_PARAMETER)) {
            transactionLocalValues.put(name, text.toLowerCase(Locale.ROOT));
        } else if (MUTABLE_DEFAULTS.containsKey(name) || name.contains(".")) {
            if (name.endsWith("_timeout")) {
                parseDuration(text);
            } else if (name.equals("timezone")) {
                zone(text);
            }
            transactionLocalValues.remove(name);
            (isLocal ? transactionLocalValues : pendingValues)
                    .put(name, name.startsWith("default_") ? text.toLowerCase(Locale.ROOT) : text);
        } else if (!FIXED_SETTINGS.containsKey(name)
                || !FIXED_SETTINGS
                        .get(name)
                        .regionMatches(
                                true,
                                0,
                                text.replace("-", ""),
                                0,
                                text.replace("-", "").length())) {
            throw SqlError.unsupported("the setting " + name + " = " + text);
        }
    }

    void resetAll() {
        allValues().keySet().stream()
                .filter(it -> MUTABLE_DEFAULTS.containsKey(it) || it.contains("."))
                .forEach(name -> set(name, null, false));
    }

    void endTransaction(boolean isCommitted) {
        if (isCommitted) {
            committedValues.putAll(pendingValues);
        }
        pendingValues.clear();
        transactionLocalValues.clear();
    }

    String show(String parameter) {
        var name = parameter.toLowerCase(Locale.ROOT);
        for (var values :
                List.of(
                        transactionLocalValues,
                        pendingValues,
                        committedValues,
                        initialValues,
                        FIXED_SETTINGS)) {
            if (values.containsKey(name)) {
                return values.get(name);
            }
        }
        if (name.equals(ISOLATION_PARAMETER) || name.equals(READ_ONLY_PARAMETER)) {
            return show("default_" + name);
        }
        throw name.contains(".")
                ? new SqlError("42704", "unrecognized configuration parameter \"" + name + '"')
                : SqlError.unsupported("the setting " + name);
    }

    SortedMap<String, String> allValues() {
        var all = new TreeMap<>(FIXED_SETTINGS);
        List.of(initialValues, committedValues, pendingValues, transactionLocalValues)
                .forEach(all::putAll);
        return all;
    }

    boolean isReadOnly() {
        return Set.of("on", "true", "yes", "1").contains(show(READ_ONLY_PARAMETER));
    }

    /// Zero if there is none.
    Duration timeout(String name) {
        return parseDuration(show(name));
    }

    private static Duration parseDuration(String text) {
        return text.equals("0")
                ? Duration.ZERO
                : TextFormat.parseInterval(
                        text.chars().allMatch(Character::isDigit) ? text + "ms" : text);
    }

    ZoneId zone() {
        return zone(show("timezone"));
    }

    /// The sign of `GMT+1` is that of POSIX, the opposite of Java's.
    private static ZoneId zone(String name) {
        try {
            if (name.startsWith("GMT+") || name.startsWith("GMT-")) {
                return ZoneId.of((name.charAt(3) == '+' ? "GMT-" : "GMT+") + name.substring(4));
            }
            return ZoneId.of(name.equalsIgnoreCase("utc") ? "UTC" : name);
        } catch (DateTimeException _) {
            throw SqlError.unsupported("the time zone " + name);
        }
    }

    List<String> searchPath(String user) {
        var schemas = new ArrayList<String>();
        for (var names : SqlLexer.splitStatements(show("search_path"))) {
            names.split(",")
                    .forEach(name -> schemas.add(name.get(0).text().replace("$user", user)));
        }
        return schemas;
    }
}
