package io.faultline.scenario.guidance;

import io.faultline.model.observation.CallObserved.Access;
import io.faultline.scenario.guidance.EpisodeResults.SeenCall;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/// On whose behalf a call is made. It decides how early a search strikes the call, and how its
/// summary shows it.
public enum CallOrigin {
    /// The work of a service.
    SERVICE,
    /// A declared client, or a test.
    CLIENT,
    /// A write of the first start, such as a migration.
    FIRST_START,
    /// A driver manages its connection, or a program inspects a server while it starts.
    DRIVER;

    /// The commands of SQL and Redis that concern only the session. A `COMMIT` is one if its
    /// transaction has only read.
    private static final Set<String> SESSION_VERBS =
            Set.of(
                    "AUTH",
                    "BEGIN",
                    "CLIENT",
                    "COMMAND",
                    "COMMIT",
                    "DEALLOCATE",
                    "DISCARD",
                    "HELLO",
                    "INFO",
                    "MULTI",
                    "PING",
                    "QUIT",
                    "RELEASE",
                    "RESET",
                    "ROLLBACK",
                    "SAVEPOINT",
                    "SET",
                    "SHOW",
                    "START",
                    "USE");

    /// Queries of the server's state, and of nothing, as in `SELECT 1`.
    private static final List<String> SESSION_QUERIES =
            List.of(
                    "SELECT ?",
                    "SELECT @",
                    "SELECT CAST (?",
                    "SELECT CURRENT_",
                    "SELECT DATABASE (",
                    "SELECT FROM INFORMATION_SCHEMA",
                    "SELECT FROM PG_",
                    "SELECT PG_CATALOG",
                    "SELECT VERSION (");

    /// That of its occurrences during chaos, so never [#FIRST_START].
    static CallOrigin of(SeenCall call, boolean isFromClient) {
        boolean isRead = call.access() == Access.READ;
        if (isRead && concernsSession(call.route().call())) {
            return DRIVER;
        }
        if (isFromClient) {
            return CLIENT;
        }
        return isRead && call.atFirstStart().isPresent() && !call.isSteady() ? DRIVER : SERVICE;
    }

    private static boolean concernsSession(String call) {
        var name = call.toUpperCase(Locale.ROOT);
        return "EMPTY QUERY".equals(name)
                || "SELECT".equals(name) // Redis chooses a database
                || SESSION_VERBS.contains(name.split(" ", 2)[0])
                || SESSION_QUERIES.stream().anyMatch(name::startsWith);
    }
}
