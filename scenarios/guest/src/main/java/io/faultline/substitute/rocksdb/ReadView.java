package io.faultline.substitute.rocksdb;

import java.util.Map;

/// The immutable contents of a database after one write; also a `Snapshot`.
///
/// @param trees by the id of their column family
record ReadView(long sequence, Map<Integer, SortedTree> trees) {

    SortedTree tree(ColumnFamily family) {
        var tree = trees.get(family.id());
        return tree == null ? new SortedTree(family.options().order().comparator()) : tree;
    }
}
