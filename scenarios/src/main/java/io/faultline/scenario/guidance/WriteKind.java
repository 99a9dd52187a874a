package io.faultline.scenario.guidance;

import io.faultline.model.history.Insertion;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// What the verb of a call in SQL, Redis, HTTP or a broker's protocol says about repeating it.
enum WriteKind {
    /// It adds rows, unless it fails or is rolled back.
    INSERT,

    /// It may add something each time.
    APPEND,

    COMMIT,
    ROLLBACK,

    /// No transaction without `BEGIN` lasts beyond it: MySQL commits before DDL, and a driver sets
    /// `autocommit` between transactions.
    BOUNDARY,

    OTHER;

    /// With one of these operators, an update may build on the old value.
    private static final List<String> INCREMENTS = List.of(" + ", " - ", " * ", "|");

    static WriteKind of(String call, Optional<Insertion> insertion) {
        if (insertion.isPresent()) {
            return insertion.get() == Insertion.UNCONDITIONAL ? INSERT : OTHER;
        }
        return switch (call.split(" ", 2)[0].toUpperCase(Locale.ROOT)) {
            case "INSERT" -> INSERT;
            case "POST",
                    "PATCH",
                    "CALL",
                    "DO",
                    "WITH",
                    "EVAL",
                    "EVALSHA",
                    "FCALL",
                    "DECR",
                    "DECRBY",
                    "INCRBYFLOAT",
                    "HINCRBYFLOAT",
                    "COPY",
                    "LOAD",
                    "PUBLISH",
                    "APPEND",
                    "LPUSH",
                    "RPUSH",
                    "XADD",
                    "INCR",
                    "INCRBY",
                    "HINCRBY",
                    "ZINCRBY" ->
                    APPEND;

            case "UPDATE" -> INCREMENTS.stream().anyMatch(call::contains) ? APPEND : OTHER;
            case "COMMIT", "END" -> COMMIT;
            case "ROLLBACK", "ABORT" -> call.contains(" ") ? OTHER : ROLLBACK; // or to a savepoint
            case "BEGIN", "START", "CREATE", "ALTER", "DROP", "SET" -> BOUNDARY;
            default -> OTHER;
        };
    }

    static boolean removesRows(String call) {
        return Stream.of("DELETE ", "TRUNCATE ", "DROP ").anyMatch(call::startsWith);
    }
}
