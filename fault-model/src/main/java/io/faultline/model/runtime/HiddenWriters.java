package io.faultline.model.runtime;

import io.faultline.model.effect.Change.Operation;
import io.faultline.model.effect.Change.Subject;
import io.faultline.model.runtime.StepCalls.Sent;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Finds the calls that may have changed something left out without naming it, through a trigger, a
/// cascade, a function or a script.
final class HiddenWriters {
    private final RecordedCalls calls;
    private final StoredTargets stored;
    private final Set<String> leftOut;
    private final List<Subject> changedByServer;

    HiddenWriters(RecordedCalls calls, StoredTargets stored, Set<String> leftOut) {
        this.calls = calls;
        this.stored = stored;
        this.leftOut = leftOut;
        changedByServer = unnamedChanges(calls.idle());
    }

    Set<Sent> in(StepCalls step) {
        var suspects = new LinkedHashSet<Sent>();
        for (var change : unnamedChanges(step)) {
            if (changedByServer.contains(change)) {
                continue;
            }
            var toStore =
                    step.calls().stream()
                            .filter(it -> stored.mayHold(calls.exampleOf(it), change.target()))
                            .toList();
            boolean hasWrite = toStore.stream().anyMatch(it -> !it.isRead());
            toStore.stream()
                    .filter(it -> !it.isRead() || !hasWrite || mayCallFunction(it))
                    .forEach(suspects::add);
        }
        return suspects;
    }

    /// The name of a query keeps the parentheses of a function.
    private static boolean mayCallFunction(Sent query) {
        return query.kind().name().contains("(");
    }

    /// The changes of left-out tables and keys that no write accounts for.
    private List<Subject> unnamedChanges(StepCalls step) {
        return step.changed().stream()
                .filter(it -> leftOut.contains(it.target()) && stored.contains(it.target()))
                .filter(change -> step.calls().stream().noneMatch(it -> names(it, change)))
                .toList();
    }

    /// The job that cleans up a table does not account for the rows that a trigger inserts.
    private boolean names(Sent call, Subject change) {
        var operation = change.operation();
        return stored.mayHold(calls.exampleOf(call), change.target())
                && call.texts().stream()
                        .filter(it -> operation == Operation.UPDATE || !it.startsWith("UPDATE "))
                        .filter(it -> operation == Operation.DELETE || !it.startsWith("DELETE "))
                        .anyMatch(it -> stored.names(it, change.target()));
    }
}
