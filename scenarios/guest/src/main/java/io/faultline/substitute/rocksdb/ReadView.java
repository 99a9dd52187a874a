package io.faultline.substitute.rocksdb;

import java.util.Map;

/// An immutable view of all column families at one sequence number, in the RocksDB substitute.
/// Reads and iterators use it without locks, and it backs a RocksDB `Snapshot`.
///
/// @param trees the contents, by column family id
record ReadView(long sequence, Map<Integer, SortedTree> trees) {

    SortedTree tree(ColumnFamily family) {
        var tree = trees.get(family.id());
        return tree == null ? new SortedTree(family.options().keyOrder().comparator()) : tree;
    }
}
