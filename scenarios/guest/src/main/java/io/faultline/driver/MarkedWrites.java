package io.faultline.driver;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Sends requests that each have a different marked value, and finds the columns that store these,
/// for [ServiceProbe].
///
/// @param settings `writes`, their number, with each below `write.N`; and the `databases`
record MarkedWrites(DriverArguments settings) {

    /// With a request's number, it looks like the id of a declared client.
    private static final String MARK = "client-k0-900";

    /// A worker may store the value some time after the response.
    private static final Duration STORE_TIME = Duration.ofSeconds(5);

    void sendTo(HttpProbe server) throws InterruptedException {
        for (int i = 0; i < settings.requiredInt("writes"); i++) {
            var values = new LinkedHashMap<>(settings.section("write." + i).values());
            var mark = MARK + i;
            values.replaceAll((_, text) -> text.replace("$" + Placeholders.ID, mark));
            server.send(new DriverArguments(values));
        }
        Thread.sleep(STORE_TIME);
    }

    /// @param columns those of one SQL server
    List<ProbeFinding.Stored> findIn(DriverArguments server, List<ProbeFinding.Column> columns) {
        var found = new ArrayList<ProbeFinding.Stored>();
        var transports = new HashMap<String, SqlTransport>();
        for (var column : columns) {
            if (column.type().contains("char") || column.type().contains("text")) {
                var values =
                        markedValues(
                                transports.computeIfAbsent(
                                        column.table().database(),
                                        it -> new SqlTransport(server.with("database", it))),
                                column);
                IntStream.range(0, settings.requiredInt("writes"))
                        .filter(it -> values.contains(MARK + it))
                        .forEach(it ->
                                found.add(
                                        new ProbeFinding.Stored(
                                                it, column.table(), column.reference())));
            }
        }
        return found;
    }

    /// A client could not list a table that its account cannot read.
    private static List<String> markedValues(SqlTransport transport, ProbeFinding.Column column) {
        var query =
                "select %1$s from %2$s where %1$s like '%3$s%%'"
                        .formatted(column.reference(), column.table().reference(), MARK);
        try {
            return transport
                    .send(
                            column.table().host(),
                            new DriverArguments(Map.of("query", query)),
                            Map.of())
                    .documents();
        } catch (RequestException _) {
            return List.of();
        }
    }
}
