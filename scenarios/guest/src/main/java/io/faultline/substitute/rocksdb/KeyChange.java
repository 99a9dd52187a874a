package io.faultline.substitute.rocksdb;

/// One entry of a write batch in the RocksDB substitute, such as a put, merge or delete.
///
/// @param familyId the id of its column family
/// @param value the end of the range for `DELETE_RANGE`; null for kinds without a value
record KeyChange(Kind kind, int familyId, byte[] key, byte[] value) {

    /// The tags are those of RocksDB's batch format.
    enum Kind {
        DELETE("delete", 0x0, 0x4, false),
        PUT("put", 0x1, 0x5, true),
        MERGE("merge", 0x2, 0x6, true),
        LOG_DATA("putLogData", 0x3, 0x3, false),
        SINGLE_DELETE("singleDelete", 0x7, 0x8, false),
        DELETE_RANGE("deleteRange", 0xF, 0xE, true);

        final String nativeMethodName;
        final int tag;
        final int tagWithFamily;
        final boolean hasValue;

        Kind(String nativeMethodName, int tag, int tagWithFamily, boolean hasValue) {
            this.nativeMethodName = nativeMethodName;
            this.tag = tag;
            this.tagWithFamily = tagWithFamily;
            this.hasValue = hasValue;
        }

        /// The kind of change that a native method makes; null if it makes none.
        static Kind of(NativeCall call) {
            var name = call.methodName().replace("Direct", "");
            for (var kind : values()) {
                if (kind.nativeMethodName.equals(name)) {
                    return kind;
                }
            }
            return null;
        }
    }

    /// The change that a call describes by its buffers and its optional column family.
    static KeyChange of(Kind kind, NativeCall call) {
        var family = call.objectOrDefault(ColumnFamily.class, null);
        var buffers = call.bufferArguments();
        if (buffers.size() != (kind.hasValue ? 2 : 1)) {
            throw call.unsupported();
        }
        return new KeyChange(
                kind,
                family == null ? 0 : family.id(),
                NativeCall.copy(buffers.getFirst()),
                kind.hasValue ? NativeCall.copy(buffers.getLast()) : null);
    }

    /// @param merge null if the column family has no merge operator
    SortedTree applyTo(SortedTree tree, MergeFunction merge) {
        return switch (kind) {
            case PUT -> tree.put(key, value);
            case DELETE, SINGLE_DELETE -> tree.remove(key);
            case LOG_DATA -> tree;
            case MERGE -> {
                if (merge == null) {
                    throw StatusException.invalidArgument(
                            "Merge requires `ColumnFamilyOptions::merge_operator != nullptr`");
                }
                yield tree.put(key, merge.merge(tree.get(key), value));
            }
            case DELETE_RANGE -> {
                if (tree.keyOrder().compare(key, value) > 0) {
                    throw StatusException.invalidArgument("end key comes before start key");
                }
                yield tree.removeRange(key, value);
            }
        };
    }
}
