package io.faultline.driver;

import io.faultline.model.script.Action;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// The list-append workload of the test client, as in Jepsen's Elle. Transactions are sent in
/// Maelstrom's JSON format, `[["append", "k", 1], ["r", "k", null]]`, and the response repeats the
/// operations with the lists that were read.
final class TransactionMix implements OperationMix {

    private static final int MAX_TRANSACTION_STEPS = 4;
    private static final int READS_PER_FINAL_TRANSACTION = 8;

    /// After this many appends a list is replaced by a new one, so that reads stay short.
    private static final int MAX_LIST_LENGTH = 16;

    /// @param item 0 for a read
    private record Step(String key, long item) {
        boolean isRead() {
            return item == 0;
        }

        String json() {
            return isRead()
                    ? "[\"r\",\"" + key + "\",null]"
                    : "[\"append\",\"" + key + "\"," + item + "]";
        }

        @Override
        public String toString() {
            return isRead() ? "read " + key : "append " + key + " " + item;
        }
    }

    private final UniqueIds ids;
    private final ServiceOperation transactionOperation;
    private final List<String> usedKeys = new ArrayList<>();
    private final String[] activeKeys;
    private final int[] appendCounts;
    private Step warmUpAppend;

    TransactionMix(UniqueIds ids, Map<String, ServiceOperation> endpoints) {
        this.ids = ids;
        transactionOperation = endpoints.get("transaction");
        activeKeys = new String[ids.keys().size()];
        appendCounts = new int[activeKeys.length];
    }

    private synchronized Step nextRandomStep(boolean isRead) {
        int slot = ThreadLocalRandom.current().nextInt(activeKeys.length);
        if (activeKeys[slot] == null || appendCounts[slot] == MAX_LIST_LENGTH) {
            activeKeys[slot] = ids.clientName() + "-k" + ids.nextNumber();
            appendCounts[slot] = 0;
            usedKeys.add(activeKeys[slot]);
        }
        appendCounts[slot] += isRead ? 0 : 1;
        return new Step(activeKeys[slot], isRead ? 0 : ids.nextNumber());
    }

    @Override
    public void warmUp(ClientSession session) throws RequestException, InterruptedException {
        if (warmUpAppend == null) {
            var append = nextRandomStep(false);
            runTransaction(session, List.of(append));
            warmUpAppend = append;
        }
        var read = List.of(new Step(warmUpAppend.key, 0));
        boolean isVisible = false;
        for (var server : transactionOperation.servers()) {
            isVisible |=
                    !extractReadLists(
                                    read,
                                    transactionOperation.send(server, placeholderValues(read)))
                            .equals("[]");
        }
        if (!isVisible) {
            throw new RequestException(
                    "'%s' was acknowledged, but a later transaction reads an empty list"
                            .formatted(warmUpAppend));
        }
    }

    @Override
    public void sendWrite(ClientSession session) throws RequestException, InterruptedException {
        runTransaction(session, List.of(nextRandomStep(false)));
    }

    @Override
    public void runNextOperation(ClientSession session)
            throws RequestException, InterruptedException {
        var random = ThreadLocalRandom.current();
        runTransaction(
                session,
                Stream.generate(() -> nextRandomStep(random.nextBoolean()))
                        .limit(1 + random.nextInt(MAX_TRANSACTION_STEPS))
                        .toList());
    }

    private void runTransaction(ClientSession session, List<Step> steps)
            throws RequestException, InterruptedException {
        session.call(
                "transaction "
                        + ids.clientName()
                        + " "
                        + steps.stream().map(Step::toString).collect(Collectors.joining(", ")),
                transactionOperation,
                placeholderValues(steps),
                response -> extractReadLists(steps, response));
    }

    private Map<String, String> placeholderValues(List<Step> steps) {
        return Map.of(
                Placeholders.ID,
                ids.clientName() + "-" + ids.nextNumber(),
                Placeholders.OPERATIONS,
                steps.stream().map(Step::json).collect(Collectors.joining(",", "[", "]")));
    }

    private String extractReadLists(List<Step> steps, List<String> response)
            throws RequestException {
        var completed = transactionOperation.select(response.getFirst()).orElse(List.of());
        var lists = new ArrayList<String>();
        for (int i = 0; i < steps.size(); i++) {
            if (!(completed instanceof List<?> all
                    && all.size() == steps.size()
                    && all.get(i) instanceof List<?> step
                    && step.size() == 3)) {
                throw RequestException.unreadableResponse(
                        "'transaction' must return its operations, as in [[\"r\",\"k\",[1,2]]];"
                                + " check 'values'; got "
                                + RequestException.quoteExcerpt(response.getFirst()));
            }
            if (steps.get(i).isRead()) {
                lists.add(
                        ServiceOperation.flatten(step.get(2))
                                .map(it -> it.replaceAll("[\\s\\[\\],]", "_"))
                                .collect(Collectors.joining(" ", "[", "]")));
            }
        }
        return String.join(" ", lists);
    }

    @Override
    public synchronized List<Action> finalReads() {
        return usedKeys.stream()
                .map(key -> new Step(key, 0))
                .gather(Gatherers.windowFixed(READS_PER_FINAL_TRANSACTION))
                .<Action>map(reads -> session -> runTransaction(session, reads))
                .toList();
    }
}
