package io.faultline.scenario.guidance;

import java.util.Locale;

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

    static WriteKind of(String call) {
        return switch (call.split(" ", 2)[0].toUpperCase(Locale.ROOT)) {
            case "INSERT" -> INSERT;
            case "POST",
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

            case "COMMIT", "END" -> COMMIT;
            case "ROLLBACK", "ABORT" -> call.contains(" ") ? OTHER : ROLLBACK; // or to a savepoint
            case "BEGIN", "START", "CREATE", "ALTER", "DROP", "SET" -> BOUNDARY;
            default -> OTHER;
        };
    }
}
