package com.acme.raft;

import io.microraft.statemachine.StateMachine;

import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/// The replicated state: the highest number written for each key. Late or duplicate writes are
/// therefore harmless.
class ReplicatedMap implements StateMachine {

    record Write(String key, int number) {}

    record Read(String key) {}

    private TreeMap<String, Integer> numbers = new TreeMap<>();

    @Override
    public Object runOperation(long index, Object operation) {
        return switch (operation) {
            case Write(var key, var number) -> numbers.merge(key, number, Math::max);
            case Read(var key) -> Objects.toString(numbers.get(key), "");
            default -> null; // a new term
        };
    }

    @Override
    public void takeSnapshot(long index, Consumer<Object> chunks) {
        chunks.accept(new TreeMap<>(numbers));
    }

    @Override
    @SuppressWarnings("unchecked") // takeSnapshot produced this value.
    public void installSnapshot(long index, List<Object> chunks) {
        numbers = new TreeMap<>((TreeMap<String, Integer>) chunks.getFirst());
    }

    @Override
    public Object getNewTermOperation() {
        return "new term";
    }
}
