package io.faultline.driver;

import io.faultline.jdk.GuestReport.QueryResult;

import java.util.List;
import java.util.Optional;

/// The main class of the program that runs the queries among a client's checks. It exits with 0 if
/// none of them returns a row.
public final class QueryChecks {
    private static final int MAX_ROWS = 10;

    private QueryChecks() {}

    /// @param arguments see [DriverArguments]
    public static void main(String... arguments) {
        var settings = DriverArguments.of(arguments);
        var database = new SqlTransport(settings.section("sql"));
        boolean haveAllPassed = true;
        for (var check : settings.section("queries").values().entrySet()) {
            var result = run(check.getKey(), check.getValue(), database);
            System.out.println(check.getKey() + ": " + describe(result));
            result.send();
            haveAllPassed &= result.rows().isEmpty() && result.error().isEmpty();
        }
        System.exit(haveAllPassed ? 0 : 1);
    }

    private static QueryResult run(String name, String query, SqlTransport database) {
        try {
            var rows = database.readRows(query, MAX_ROWS + 1);
            return new QueryResult(
                    name,
                    rows.stream().limit(MAX_ROWS).toList(),
                    rows.size() > MAX_ROWS,
                    Optional.empty());
        } catch (RequestException e) {
            return new QueryResult(name, List.of(), false, Optional.of(e.getMessage()));
        }
    }

    private static String describe(QueryResult result) {
        return result.error()
                .orElse(result.rows().isEmpty() ? "no rows" : String.join(", ", result.rows()))
                .replace('\n', ' ');
    }
}
