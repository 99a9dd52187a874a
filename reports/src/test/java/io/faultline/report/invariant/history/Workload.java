package io.faultline.report.invariant.history;

import static io.faultline.model.history.Operation.ACQUIRE;
import static io.faultline.model.history.Operation.ADD;
import static io.faultline.model.history.Operation.APPEND;
import static io.faultline.model.history.Operation.CONTAINS;
import static io.faultline.model.history.Operation.LIST;
import static io.faultline.model.history.Operation.READ;
import static io.faultline.model.history.Operation.RELEASE;
import static io.faultline.model.history.Operation.REMOVE;
import static io.faultline.model.history.Operation.SWAP;
import static io.faultline.model.history.Operation.TAKE;
import static io.faultline.model.history.Operation.WRITE;

import io.faultline.model.history.Operation;
import io.faultline.report.invariant.history.ObjectHistory.Type;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/// Generates the histories of concurrent clients of a correct object.
enum Workload {
    UNIQUE_WRITES(Type.REGISTER, false, List.of(READ, WRITE)),
    UNIQUE_SWAPS(Type.REGISTER, false, List.of(READ, WRITE, SWAP)),
    REPEATED_WRITES(Type.REGISTER, true, List.of(READ, WRITE)),
    REPEATED_SWAPS(Type.REGISTER, true, List.of(READ, WRITE, SWAP)),
    GROWING_SET(
            Type.SET,
            false,
            Stream.concat(Stream.of(LIST), Collections.nCopies(5, ADD).stream()).toList()),
    SET_MEMBERS(Type.SET, true, List.of(ADD, REMOVE, CONTAINS)),
    LISTED_SET(Type.SET, true, List.of(ADD, REMOVE, CONTAINS, LIST)),
    UNIQUE_JOBS(Type.QUEUE, false, List.of(ADD, ADD, TAKE, TAKE, TAKE)),
    REPEATED_JOBS(Type.QUEUE, true, List.of(ADD, ADD, TAKE, TAKE, TAKE)),
    LISTED_UNIQUE_JOBS(Type.QUEUE, false, List.of(ADD, ADD, TAKE, TAKE, TAKE, LIST)),
    LISTED_REPEATED_JOBS(Type.QUEUE, true, List.of(ADD, ADD, TAKE, TAKE, TAKE, LIST)),
    LISTED_QUEUE(
            Type.QUEUE, true, List.of(ADD, ADD, ADD, TAKE, TAKE, TAKE, LIST, REMOVE, CONTAINS)),
    LOCK(Type.LOCK, false, List.of(ACQUIRE, RELEASE)),
    UNIQUE_APPENDS(Type.LIST, false, List.of(READ, APPEND)),
    REPEATED_APPENDS(Type.LIST, true, List.of(READ, APPEND)),
    OVERWRITTEN_LIST(Type.LIST, true, List.of(READ, READ, APPEND, APPEND, WRITE));

    private final Type type;
    private final boolean repeatsValues;
    private final List<Operation> operations;

    Workload(Type type, boolean repeatsValues, List<Operation> operations) {
        this.type = type;
        this.repeatsValues = repeatsValues;
        this.operations = operations;
    }

    /// @param distinctValues how many different values there are, if they repeat
    /// @param timeoutFraction the fraction of calls that stay open; half of these take effect
    record Size(int clientCount, int callCount, int distinctValues, double timeoutFraction) {}

    Type type() {
        return type;
    }

    ObjectHistory generate(Size size, Random random) {
        return new ObjectHistory("x", type, new Generator(size, random).run());
    }

    private final class Generator {
        private final Size size;
        private final Random random;
        private final Specification specification = new Specification(type);
        private final List<Call> calls = new ArrayList<>();
        private final int[] openCallByClient;
        private final String[] resultByClient;
        private List<String> state = specification.initialState();
        private int clock;

        Generator(Size size, Random random) {
            this.size = size;
            this.random = random;
            openCallByClient = new int[size.clientCount()];
            resultByClient = new String[size.clientCount()];
            Arrays.fill(openCallByClient, -1);
        }

        List<Call> run() {
            for (int idle = 0;
                    idle < 20 * size.clientCount();
                    idle += calls.size() < size.callCount() ? 0 : 1) {
                int client = random.nextInt(size.clientCount());
                if (openCallByClient[client] < 0) {
                    invoke(client);
                } else if (resultByClient[client] == null) {
                    applyOpenCall(client);
                } else {
                    respond(client);
                }
            }
            return calls;
        }

        private void invoke(int client) {
            if (calls.size() == size.callCount()) {
                return;
            }
            var name = "c" + client;
            var operation = operations.get(random.nextInt(operations.size()));
            if (type == Type.LOCK && (state.contains(name) || random.nextInt(5) > 0)) {
                operation = state.contains(name) ? RELEASE : ACQUIRE;
            }
            var values =
                    switch (operation) {
                        case READ, TAKE -> List.<String>of();
                        case ACQUIRE, RELEASE, LIST -> List.of(name);
                        case SWAP ->
                                List.of(
                                        repeatsValues ? nextValue() : state.getFirst(),
                                        nextValue());
                        default -> List.of(nextValue());
                    };
            openCallByClient[client] = calls.size();
            calls.add(
                    new Call(
                            name,
                            String.valueOf(calls.size()),
                            operation,
                            "x",
                            values,
                            clock++,
                            Call.NEVER,
                            ""));
        }

        private String nextValue() {
            return "v" + (repeatsValues ? random.nextInt(size.distinctValues()) : calls.size());
        }

        private void applyOpenCall(int client) {
            var call = calls.get(openCallByClient[client]);
            var steps = specification.possibleSteps(state, call.operation(), call.values());
            if (steps.isEmpty()) {
                return;
            }
            var step = steps.get(random.nextInt(steps.size()));
            boolean timesOut = random.nextDouble() < size.timeoutFraction();
            if (!timesOut || random.nextBoolean()) {
                state = step.state();
            }
            if (timesOut) {
                openCallByClient[client] = -1;
            } else {
                resultByClient[client] = step.result();
            }
        }

        private void respond(int client) {
            var call = calls.get(openCallByClient[client]);
            boolean isSilent =
                    (call.is(ADD) || call.is(REMOVE) || call.is(SWAP)) && random.nextInt(5) == 0;
            calls.set(
                    openCallByClient[client],
                    call.withResponse(clock++, isSilent ? "" : resultByClient[client]));
            openCallByClient[client] = -1;
            resultByClient[client] = null;
        }
    }
}
