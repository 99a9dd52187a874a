package io.faultline.substitute.rocksdb;

import io.faultline.substitute.rocksdb.KeyChange.Kind;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/// Implements the native methods of `WriteBatch` and `WriteBatchWithIndex` in Java, for the RocksDB
/// substitute. An instance holds one batch's pending changes and savepoints.
final class BatchCalls {

    private final List<KeyChange> changes = new ArrayList<>();
    private final Deque<Integer> savePoints = new ArrayDeque<>();
    private long sequence;

    /// The program's `WriteBatch.Handler`.
    private record Visitor(Class<?> type, Object target) {

        Object call(String method, Object... values) {
            return NativeCall.invoke(
                    NativeCall.findMethod(type, method, values.length), target, values);
        }
    }

    private BatchCalls() {}

    static Object execute(NativeCall call) {
        return switch (call.methodName()) {
            case "newWriteBatch", "newWriteBatchWithIndex" -> NativeHandles.add(createBatch(call));
            case "createNewHandler0" ->
                    NativeHandles.add(new Visitor(call.declaringClass(), call.receiver()));
            default -> call.selfObject(BatchCalls.class).executeOnInstance(call);
        };
    }

    private static BatchCalls createBatch(NativeCall call) {
        var batch = new BatchCalls();
        if (!call.bufferArguments().isEmpty()) {
            var contents = BatchContents.decode(call.copyBufferArgument(0));
            batch.sequence = contents.sequenceNumber();
            batch.changes.addAll(contents.changes());
        }
        return batch;
    }

    void writeTo(RocksDatabase database, OptionSet options) {
        sequence = database.write(options, List.copyOf(changes));
    }

    private Object executeOnInstance(NativeCall call) {
        var kind = Kind.of(call);
        if (kind == Kind.DELETE_RANGE && call.declaringClass().getSimpleName().endsWith("Index")) {
            throw new StatusException(
                    StatusException.Code.NotSupported,
                    "DeleteRange unsupported in WriteBatchWithIndex");
        }
        if (kind != null) {
            return changes.add(KeyChange.of(kind, call));
        }
        var contents = new BatchContents(sequence, changes);
        return switch (call.methodName()) {
            case "count0" -> contents.sequencedChangeCount();
            case "data" -> contents.encode();
            case "getDataSize" -> contents.encode().length;
            case "hasPut" -> hasChangeOfKind(Kind.PUT);
            case "hasMerge" -> hasChangeOfKind(Kind.MERGE);
            case "hasDelete" -> hasChangeOfKind(Kind.DELETE);
            case "hasSingleDelete" -> hasChangeOfKind(Kind.SINGLE_DELETE);
            case "hasDeleteRange" -> hasChangeOfKind(Kind.DELETE_RANGE);
            case "hasBeginPrepare", "hasEndPrepare", "hasCommit", "hasRollback" -> false;
            case "getFromBatchAndDB" -> getFromBatchAndDb(call);
            default -> {
                addChange(call);
                yield null;
            }
        };
    }

    private void addChange(NativeCall call) {
        switch (call.methodName()) {
            case "clear0" -> {
                changes.clear();
                savePoints.clear();
                sequence = 0;
            }
            case "setSavePoint0" -> savePoints.push(changes.size());
            case "popSavePoint" -> popSavePoint();
            case "rollbackToSavePoint0" -> changes.subList(popSavePoint(), changes.size()).clear();
            case "iterate" -> iterate(call.handle(1, Visitor.class));
            default -> throw call.unsupported();
        }
    }

    private boolean hasChangeOfKind(Kind kind) {
        return changes.stream().anyMatch(change -> change.kind() == kind);
    }

    private int popSavePoint() {
        if (savePoints.isEmpty()) {
            throw new StatusException(StatusException.Code.NotFound, "NotFound");
        }
        return savePoints.pop();
    }

    private void iterate(Visitor visitor) {
        for (var change : changes) {
            if (!(Boolean) visitor.call("shouldContinue")) {
                return;
            }
            var key = change.key().clone();
            if (change.kind() == Kind.LOG_DATA) {
                visitor.call("logData", (Object) key);
            } else if (change.kind().hasValue) {
                visitor.call(
                        change.kind().nativeMethodName,
                        change.familyId(),
                        key,
                        change.value().clone());
            } else {
                visitor.call(change.kind().nativeMethodName, change.familyId(), key);
            }
        }
    }

    /// The value that a key would have if the batch were written.
    private byte[] getFromBatchAndDb(NativeCall call) {
        var database = call.handle(1, RocksDatabase.class);
        var family = database.familyArgument(call);
        var tree = database.view(call.optionsArgument()).tree(family);
        var key = call.copyBufferArgument(0);
        for (var change : changes) {
            if (change.familyId() == family.id()
                    && tree.keyOrder().compare(change.key(), key) == 0) {
                tree = change.applyTo(tree, family.options().mergeFunction());
            }
        }
        return NativeCall.copy(tree.get(key));
    }
}
