package io.faultline.scenario.format;

import io.faultline.report.text.Quantity;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads the requests in Gatling's `simulation.log`. Its fields are separated by tabs, and are not
/// escaped.
///
/// The versions differ in the first fields of a request, but all continue with the group, the name,
/// the timestamps and the status. Up to 2.1, the record type is the third field, and there are four
/// timestamps.
final class GatlingLog implements LatencyFormat {

    private static final Pattern TEXT_LOG =
            Pattern.compile(
                    "(?m)^(?:[^\t\n]*\t[^\t\n]*\t)?\"?(?:RUN\"?\t(?:[^\t\n]*\t){0,3}\\d{13}\t"
                            + "|REQUEST\"?\t.*\t\\d{13}\t\\d{13}\t\"?(?:OK|KO))");

    /// The end of a message that answers no request, as on a WebSocket.
    private static final String NO_END = Long.toString(Long.MIN_VALUE);

    private record Request(String label, String start, String end, boolean hasFailed) {}

    @Override
    public boolean recognises(String beginning) {
        return TEXT_LOG.matcher(beginning).find();
    }

    @Override
    public LatencySeries read(LatencyFile file) {
        var text = file.input().text();
        var samples = new LabelledSamples();
        long unanswered = 0;
        long line = 0;
        for (var lines = text.lines().iterator(); lines.hasNext(); ) {
            line++;
            var fields = fieldsOf(lines.next());
            int type = fields.indexOf("REQUEST");
            if (type != 0 && (type != 2 || fields.getFirst().matches("RUN|USER|GROUP|ERROR"))) {
                continue;
            }
            var request = requestIn(fields, type == 0 ? 2 : 4);
            if (request.isEmpty() && lines.hasNext()) {
                throw new IllegalArgumentException(
                        "line %s: '%s' lacks the times or the status of a request; correct or remove the line"
                                .formatted(line, String.join(" ", fields)));
            } else if (request.isEmpty()) {
                file.note("skipped line %s, which is cut off".formatted(line));
            } else if (request.get().end().equals(NO_END)) {
                unanswered++;
            } else {
                add(request.get(), line, samples);
            }
        }
        if (unanswered > 0) {
            file.note(
                    "skipped %s without a response time"
                            .formatted(Quantity.count(unanswered, "incoming message")));
        }
        return samples.toSeries(file, "Gatling log");
    }

    /// A spreadsheet may have added quotes.
    private static List<String> fieldsOf(String line) {
        return Arrays.stream(line.split("\t"))
                .map(it ->
                        it.length() > 1 && it.startsWith("\"") && it.endsWith("\"")
                                ? it.substring(1, it.length() - 1)
                                : it)
                .toList();
    }

    private static Optional<Request> requestIn(List<String> fields, int timestamps) {
        for (int status = timestamps + 3; status < fields.size(); status++) {
            if (fields.get(status).equals("OK") || fields.get(status).equals("KO")) {
                int start = status - timestamps;
                var group = fields.get(start - 2).replace(",", " / ");
                var name = fields.get(start - 1);
                return Optional.of(
                        new Request(
                                group.isEmpty() ? name : group + " / " + name,
                                fields.get(start),
                                fields.get(status - 1),
                                fields.get(status).equals("KO")));
            }
        }
        return Optional.empty();
    }

    private static void add(Request request, long line, LabelledSamples samples) {
        long start = timestamp(request.start(), line);
        long end = timestamp(request.end(), line);
        if (end < start) {
            throw new IllegalArgumentException(
                    "line %s: the request ends at %s, before its start at %s; remove the line"
                            .formatted(line, end, start));
        }
        samples.add(request.label(), end - start, 1, request.hasFailed() ? 1 : 0);
        samples.cover(start, end);
    }

    private static long timestamp(String text, long line) {
        return (long) ToolNumbers.parse(text, ToolNumbers.DECIMAL_POINT, line, "a timestamp");
    }
}
