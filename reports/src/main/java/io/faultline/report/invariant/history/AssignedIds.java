package io.faultline.report.invariant.history;

import io.faultline.model.history.Operation;
import io.faultline.report.text.Quantity;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks client histories of sets whose item ids are assigned by the service, for reused ids and
/// duplicated items. A write without a response has no known id, so the stored items that no
/// response names can only be counted against the unanswered writes.
final class AssignedIds {

    private static final int NAMED = 3;

    private final ClientHistory log;
    private final ObjectHistory set;
    private final Set<String> acknowledged;

    /// The writes with more than one attempt that may have taken effect.
    private final List<Call> resent;

    private AssignedIds(ClientHistory log, ObjectHistory set) {
        this.log = log;
        this.set = set;
        acknowledged =
                set.answered(Operation.ADD).stream().map(Call::item).collect(Collectors.toSet());
        resent =
                set.all(Operation.ADD).stream().filter(it -> log.receivers(it).size() > 1).toList();
    }

    private static List<AssignedIds> in(ClientHistory log) {
        return log.collections().stream()
                .filter(it -> log.assignsIds(it.object()))
                .map(it -> new AssignedIds(log, it))
                .toList();
    }

    /// The writes that got the id of an earlier one, of which one is therefore lost.
    static List<Anomaly> reused(ClientHistory log) {
        var anomalies = new ArrayList<Anomaly>();
        for (var ids : in(log)) {
            var owners = new HashMap<String, Call>(); // looked up, never iterated
            for (var write :
                    ids.set.answered(Operation.ADD).stream()
                            .sorted(Comparator.comparingInt(Call::end))
                            .toList()) {
                var earlier = owners.put(write.item(), write);
                if (earlier != null) {
                    anomalies.add(
                            Anomaly.of(
                                    write,
                                    List.of(earlier),
                                    "the id '%s' was assigned to two writes, acknowledged at %s and %s"
                                            .formatted(
                                                    write.item(),
                                                    log.time(earlier.end()),
                                                    log.time(write.end()))));
                }
            }
        }
        return anomalies;
    }

    /// For each set, the first list with more items than its writes explain.
    static List<Anomaly> surplus(ClientHistory log) {
        return in(log).stream()
                .flatMap(ids ->
                        ids.set.answered(Operation.LIST).stream()
                                .flatMap(read -> ids.surplus(read).stream())
                                .limit(1))
                .toList();
    }

    /// Why a duplicate cannot be ruled out, if it cannot.
    static Optional<String> doubt(ClientHistory log) {
        return in(log).stream()
                .flatMap(ids ->
                        ids.set.answered(Operation.LIST).stream()
                                .flatMap(read -> ids.doubt(read).stream()))
                .findFirst();
    }

    /// The items of writes during the warm-up are usually among those that lists omit, so these
    /// writes are no convincing explanation.
    private Optional<String> doubt(Call read) {
        var unnamed = unnamed(read);
        boolean isExplained =
                unnamed.isEmpty()
                        || resent.isEmpty()
                                && unnamed.size()
                                        <= open(set.firstAcknowledged(Operation.ADD), read);
        return isExplained
                ? Optional.empty()
                : Optional.of(
                        "%s may be duplicates%s, or belong to writes without a response; store and list the client's $id to tell"
                                .formatted(
                                        describe(unnamed),
                                        resent.isEmpty() ? "" : " from retries"));
    }

    /// The writes without a response that began after a trace index, and before the end of a read.
    private long open(int after, Call read) {
        return set.all(Operation.ADD).stream()
                .filter(it -> it.isOpen() && it.begin() > after && it.begin() < read.end())
                .count();
    }

    private List<String> unnamed(Call read) {
        return read.items().stream().filter(it -> !acknowledged.contains(it)).toList();
    }

    private static String describe(List<String> unnamed) {
        return "%s that no response named (%s%s)"
                .formatted(
                        Quantity.count(unnamed.size(), "stored id"),
                        String.join(", ", unnamed.stream().limit(NAMED).toList()),
                        unnamed.size() > NAMED ? ", …" : "");
    }

    private Optional<Anomaly> surplus(Call read) {
        var unnamed = unnamed(read);
        var seen = new HashSet<String>();
        var repeated = unnamed.stream().filter(it -> !seen.add(it)).findFirst();
        if (repeated.isPresent()) {
            return Optional.of(
                    anomaly(
                            read,
                            List.of(),
                            List.of(repeated.get()),
                            "the id '%s' is listed more than once".formatted(repeated.get())));
        }
        long open = open(-1, read);
        if (unnamed.size() <= open) {
            return Optional.empty();
        }
        var retried = resent.stream().filter(it -> it.begin() < read.end()).toList();
        long repetitions = retried.stream().mapToLong(it -> log.receivers(it).size() - 1).sum();
        return Optional.of(
                anomaly(
                        read,
                        retried.stream().limit(NAMED).toList(),
                        unnamed.stream().limit(NAMED).toList(),
                        "%s has duplicates: %s, but %s without a response%s"
                                .formatted(
                                        set.object(),
                                        describe(unnamed),
                                        open == 0
                                                ? "no write"
                                                : "only " + Quantity.count(open, "write"),
                                        unnamed.size() > open + repetitions
                                                ? ""
                                                : "; %s sent more than once, and the endpoint is not idempotent"
                                                        .formatted(
                                                                retried.size() == 1
                                                                        ? "1 request was"
                                                                        : Quantity.count(
                                                                                        retried
                                                                                                .size())
                                                                                + " requests"
                                                                                + " were"))));
    }

    private Anomaly anomaly(Call read, List<Call> writes, List<String> ids, String sentence) {
        return new Anomaly(
                read.end(),
                sentence,
                Stream.concat(Stream.of(read), writes.stream()).map(Call::begin).toList(),
                ids,
                writes.stream()
                        .flatMap(it -> log.receivers(it).stream())
                        .collect(Collectors.toSet()));
    }
}
