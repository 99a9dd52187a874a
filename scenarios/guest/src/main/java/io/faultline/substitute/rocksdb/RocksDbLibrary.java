package io.faultline.substitute.rocksdb;

import java.util.Arrays;

/// The entry point of the RocksDB substitute. In a simulation, all native methods of `org.rocksdb`
/// are rewritten to call this class, which dispatches them to their Java implementations.
public final class RocksDbLibrary {

    static {
        Notices.announceStart();
    }

    private RocksDbLibrary() {}

    /// Executes a native method.
    ///
    /// @param receiver null for a static method
    /// @return the boxed result; any number for a numeric type, and anything for `void`
    /// @throws Exception a `RocksDBException` for a failed status
    public static Object call(Class<?> owner, String method, Object receiver, Object... arguments)
            throws Exception {
        var name = method.endsWith("Jni") ? method.substring(0, method.length() - 3) : method;
        var call = new NativeCall(owner, name, receiver, Arrays.asList(arguments));
        try {
            return dispatch(call);
        } catch (StatusException e) {
            throw (Exception)
                    call.newInstance("RocksDBException", e.getMessage(), toStatus(call, e));
        }
    }

    private static Object toStatus(NativeCall call, StatusException failure) {
        return call.newInstance(
                "Status",
                call.enumConstant("Status$Code", failure.code().name()),
                call.enumConstant("Status$SubCode", failure.subCode()),
                failure.getMessage());
    }

    private static Object dispatch(NativeCall call) {
        if (call.methodName().equals("disposeInternal")) {
            if (NativeHandles.remove(call.longArgument(0)) instanceof RocksDatabase database) {
                database.close();
            }
            return null;
        }
        return switch (call.declaringClass().getSimpleName()) {
            case "RocksDB", "Checkpoint" -> DatabaseCalls.execute(call);
            case "ColumnFamilyHandle" -> call.selfObject(ColumnFamily.class).execute(call);
            case "Snapshot" -> call.selfObject(ReadView.class).sequence();
            case "RocksIterator" -> call.selfObject(TreeCursor.class).execute(call);
            case "WriteBatch", "WriteBatchWithIndex", "Handler" -> BatchCalls.execute(call);
            case "AbstractSlice", "Slice", "DirectSlice" -> SliceBytes.execute(call);
            case "SstFileWriter" -> TableWriter.execute(call);
            case "Statistics" -> TickerCounts.execute(call);
            case "AbstractComparator" -> KeyOrder.execute(call);
            case "StringAppendOperator", "UInt64AddOperator" -> MergeFunction.execute(call);
            case "Options",
                    "DBOptions",
                    "ColumnFamilyOptions",
                    "ReadOptions",
                    "WriteOptions",
                    "FlushOptions",
                    "IngestExternalFileOptions" ->
                    OptionCalls.execute(call);
            default -> TuningCalls.execute(call);
        };
    }
}
