package io.faultline.report.invariant.history;

import io.faultline.model.history.Operation;
import io.faultline.report.invariant.history.DependencyGraph.Dependency;
import io.faultline.report.invariant.history.DependencyGraph.Relation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Infers the dependencies between transactions that append unique items to lists (Kingsbury and
/// Alvaro, *Elle: Inferring Isolation Anomalies from Experimental Observations*, 2020). Every read
/// shows the order of all earlier appends to its list, and each item identifies its writer.
final class ListAppend {

    private static final int QUOTED = 60;

    private record Item(String key, String value) {}

    /// @param reader the position of the transaction
    /// @param foreign the number of items before those that the reader itself had appended
    private record Read(int reader, String key, List<String> items, int foreign) {}

    private record Version(String key, List<String> items) {}

    private final List<Transaction> transactions;
    private final Map<Item, Integer> writers = new LinkedHashMap<>();
    private final Map<Item, Call> aborted = new HashMap<>(); // looked up, never iterated
    private final List<Item> repeated = new ArrayList<>();
    private final List<Read> reads = new ArrayList<>();
    private final Map<String, Read> longest = new LinkedHashMap<>();
    private final Set<String> unordered = new HashSet<>(); // looked up, never iterated
    private final Map<String, Anomaly> anomalies = new LinkedHashMap<>();

    ListAppend(History database, List<Call> refused) {
        transactions = database.calls().stream().map(Transaction::of).toList();
        for (int i = 0; i < transactions.size(); i++) {
            for (var item : appends(transactions.get(i))) {
                if (writers.put(item, i) != null) {
                    repeated.add(item);
                }
            }
        }
        refused.stream()
                .filter(call ->
                        call.is(Operation.TRANSACTION) && call.object().equals(database.object()))
                .forEach(
                        call -> appends(Transaction.of(call)).forEach(it -> aborted.put(it, call)));
        for (int i = 0; i < transactions.size() && repeated.isEmpty(); i++) {
            var steps = transactions.get(i).steps();
            for (int step = 0; step < steps.size(); step++) {
                if (!steps.get(step).isAppend()) {
                    read(
                            i,
                            steps.get(step),
                            transactions.get(i).appended(steps.get(step).key(), step));
                }
            }
        }
    }

    private static List<Item> appends(Transaction transaction) {
        return transaction.steps().stream()
                .filter(Transaction.Step::isAppend)
                .map(step -> new Item(step.key(), step.items().getFirst()))
                .toList();
    }

    /// Why nothing can be inferred, if that is so.
    Optional<String> ambiguity() {
        return repeated.stream()
                .findFirst()
                .map(it ->
                        "%s was appended to %s more than once; the items of a list must be unique"
                                .formatted(it.value, it.key));
    }

    /// The first of each kind that needs no cycle. Every isolation level forbids them.
    List<Anomaly> anomalies() {
        return List.copyOf(anomalies.values());
    }

    private Call call(int transaction) {
        return transactions.get(transaction).call();
    }

    private void read(int reader, Transaction.Step step, List<String> own) {
        var read = new Read(reader, step.key(), step.items(), step.items().size() - own.size());
        if (read.foreign < 0 || !read.items.subList(read.foreign, read.items.size()).equals(own)) {
            report(
                    "internal inconsistency",
                    read,
                    List.of(),
                    "does not end with the transaction's own appends");
        } else if (hasValidItems(read)) {
            checkIntermediate(read);
            checkOrder(read);
            reads.add(read);
        }
    }

    private boolean hasValidItems(Read read) {
        var seen = new HashSet<String>();
        return read.items.stream().allMatch(value -> isValid(read, value, seen));
    }

    /// @param seen the items before it, to which it is added
    private boolean isValid(Read read, String value, Set<String> seen) {
        var item = new Item(read.key, value);
        var writer = writers.get(item);
        if (writer == null && aborted.containsKey(item)) {
            report(
                    "G1a (aborted read)",
                    read,
                    List.of(aborted.get(item)),
                    "contains %s, although call %s was refused"
                            .formatted(value, aborted.get(item).id()));
        } else if (writer == null) {
            report(
                    "garbage read",
                    read,
                    List.of(),
                    "contains %s, which no call appended".formatted(value));
        } else if (!seen.add(value)) {
            report(
                    "duplicate append",
                    read,
                    List.of(call(writer)),
                    "contains %s twice".formatted(value));
        } else if (writer == read.reader && seen.size() <= read.foreign) {
            report(
                    "internal inconsistency",
                    read,
                    List.of(),
                    "contains %s before the transaction appended it".formatted(value));
        } else {
            return true;
        }
        return false;
    }

    private void checkIntermediate(Read read) {
        if (read.foreign > 0) {
            var last = read.items.get(read.foreign - 1);
            var writer = transactions.get(writers.get(new Item(read.key, last)));
            if (!writer.appended(read.key).getLast().equals(last)) {
                report(
                        "G1b (intermediate read)",
                        read,
                        List.of(writer.call()),
                        "has %s without the later append of %s"
                                .formatted(last, writer.call().describe()));
            }
        }
    }

    private void checkOrder(Read read) {
        var other = longest.getOrDefault(read.key, read);
        int common = Math.min(read.items.size(), other.items.size());
        for (int i = 0; i < common; i++) {
            if (!read.items.get(i).equals(other.items.get(i))) {
                unordered.add(read.key);
                report(
                        "incompatible order",
                        read,
                        List.of(call(other.reader)),
                        "has %s where %s has %s, so an append was lost or reordered"
                                .formatted(
                                        read.items.get(i),
                                        call(other.reader).describe(),
                                        other.items.get(i)));
                return;
            }
        }
        longest.put(read.key, read.items.size() > common ? read : other);
    }

    private void report(String kind, Read read, List<Call> others, String problem) {
        var call = call(read.reader);
        anomalies.computeIfAbsent(
                kind,
                _ ->
                        Anomaly.of(
                                call,
                                others,
                                "%s: the read of %s in %s %s"
                                        .formatted(kind, read.key, call.describe(), problem)));
    }

    /// Two committed transactions that read the same version of a list and then appended to it.
    Optional<Anomaly> lostUpdate() {
        var updaters = new HashMap<Version, Integer>(); // looked up, never iterated
        for (var read : reads) {
            if (read.foreign < read.items.size()
                    || transactions.get(read.reader).appended(read.key).isEmpty()) {
                continue;
            }
            int other =
                    updaters.computeIfAbsent(new Version(read.key, read.items), _ -> read.reader);
            if (other != read.reader) {
                var one = call(other);
                var two = call(read.reader);
                return Optional.of(
                        Anomaly.of(
                                one.end() > two.end() ? one : two,
                                List.of(one, two),
                                "lost update: %s and %s both read %s as [%s] and then appended to it"
                                        .formatted(
                                                one.describe(),
                                                two.describe(),
                                                read.key,
                                                Call.abbreviate(
                                                        String.join(" ", read.items), QUOTED))));
            }
        }
        return Optional.empty();
    }

    DependencyGraph graph() {
        var unseen = unseen();
        var dependencies = new ArrayList<Dependency>();
        longest.forEach((key, read) -> {
            for (int i = 1; i <= read.items.size() && !unordered.contains(key); i++) {
                int writer = writers.get(new Item(key, read.items.get(i - 1)));
                for (var next : successors(key, i, unseen)) {
                    dependencies.add(
                            new Dependency(
                                    Relation.WW, writer, writers.get(next), key, next.value));
                }
            }
        });
        for (var read : reads) {
            if (read.foreign > 0) {
                var last = new Item(read.key, read.items.get(read.foreign - 1));
                dependencies.add(
                        new Dependency(
                                Relation.WR, writers.get(last), read.reader, read.key, last.value));
            }
            if (!unordered.contains(read.key)) {
                for (var next : successors(read.key, read.foreign, unseen)) {
                    dependencies.add(
                            new Dependency(
                                    Relation.RW,
                                    read.reader,
                                    writers.get(next),
                                    read.key,
                                    next.value));
                }
            }
        }
        dependencies.removeIf(it -> it.from() == it.to());
        return new DependencyGraph(
                transactions.stream().map(Transaction::call).toList(), dependencies);
    }

    /// By list, the committed items that its longest read lacks. They follow all that were read.
    private Map<String, List<Item>> unseen() {
        var seen = new HashSet<Item>();
        longest.forEach((key, read) -> read.items.forEach(it -> seen.add(new Item(key, it))));
        var unseen = new HashMap<String, List<Item>>(); // looked up, never iterated
        writers.forEach((item, writer) -> {
            if (!seen.contains(item) && !call(writer).isOpen()) {
                unseen.computeIfAbsent(item.key, _ -> new ArrayList<>()).add(item);
            }
        });
        return unseen;
    }

    /// The items that may directly follow the first items of a list.
    private List<Item> successors(String key, int length, Map<String, List<Item>> unseen) {
        var order = longest.get(key).items;
        return length < order.size()
                ? List.of(new Item(key, order.get(length)))
                : unseen.getOrDefault(key, List.of());
    }
}
