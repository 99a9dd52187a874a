package io.faultline.substitute.rocksdb;

import java.util.Comparator;
import java.util.Optional;
import java.util.function.BiConsumer;

/// The immutable sorted map that holds a column family's data in the RocksDB substitute, so that
/// snapshots and iterators need neither copies nor locks. It is a persistent treap whose priorities
/// are a hash of the number of earlier insertions.
final class SortedTree {

    /// A key and its value, and the root of a subtree.
    record Item(byte[] key, byte[] value, long priority, Item left, Item right, int size) {

        private Item with(Item newLeft, Item newRight) {
            return new Item(
                    key,
                    value,
                    priority,
                    newLeft,
                    newRight,
                    1 + subtreeSize(newLeft) + subtreeSize(newRight));
        }
    }

    private final Comparator<byte[]> order;
    private final Item root;
    private final long insertions;

    SortedTree(Comparator<byte[]> order) {
        this(order, null, 0);
    }

    private SortedTree(Comparator<byte[]> order, Item root, long insertions) {
        this.order = order;
        this.root = root;
        this.insertions = insertions;
    }

    private static int subtreeSize(Item item) {
        return item == null ? 0 : item.size;
    }

    int size() {
        return subtreeSize(root);
    }

    Comparator<byte[]> order() {
        return order;
    }

    /// @return null if the key is absent
    byte[] get(byte[] key) {
        return Optional.ofNullable(after(key, true))
                .filter(item -> order.compare(item.key, key) == 0)
                .map(Item::value)
                .orElse(null);
    }

    /// The first item after a key, or the first of all if the key is null; null if there is none.
    Item after(byte[] key, boolean orEqual) {
        return after(root, key, orEqual);
    }

    private Item after(Item item, byte[] key, boolean orEqual) {
        if (item == null) {
            return null;
        }
        if (key != null && isBelow(item, key, !orEqual)) {
            return after(item.right, key, orEqual);
        }
        var closer = after(item.left, key, orEqual);
        return closer == null ? item : closer;
    }

    /// The last item before a key, or the last of all if the key is null; null if there is none.
    Item lastBefore(byte[] key, boolean orEqual) {
        return lastBefore(root, key, orEqual);
    }

    private Item lastBefore(Item item, byte[] key, boolean orEqual) {
        if (item == null) {
            return null;
        }
        if (key != null && !isBelow(item, key, orEqual)) {
            return lastBefore(item.left, key, orEqual);
        }
        var closer = lastBefore(item.right, key, orEqual);
        return closer == null ? item : closer;
    }

    private boolean isBelow(Item item, byte[] key, boolean orEqual) {
        return order.compare(item.key, key) < (orEqual ? 1 : 0);
    }

    SortedTree put(byte[] key, byte[] value) {
        long hash = (insertions + 1) * 0x9e3779b97f4a7c15L;
        hash = (hash ^ hash >>> 30) * 0xbf58476d1ce4e5b9L;
        hash = (hash ^ hash >>> 27) * 0x94d049bb133111ebL;
        var item = new Item(key, value, hash, null, null, 1);
        return new SortedTree(order, insert(root, item), insertions + 1);
    }

    private Item insert(Item at, Item item) {
        if (at == null) {
            return item;
        }
        if (item.priority > at.priority) {
            return item.with(head(at, item.key, false), tail(at, item.key, false));
        }
        int side = order.compare(item.key, at.key);
        if (side == 0) {
            return new Item(item.key, item.value, at.priority, at.left, at.right, at.size);
        }
        return side < 0
                ? at.with(insert(at.left, item), at.right)
                : at.with(at.left, insert(at.right, item));
    }

    SortedTree remove(byte[] key) {
        return new SortedTree(
                order, join(head(root, key, false), tail(root, key, false)), insertions);
    }

    /// Without the keys from `from` up to, but excluding, `to`.
    SortedTree removeRange(byte[] from, byte[] to) {
        return new SortedTree(
                order, join(head(root, from, false), tail(root, to, true)), insertions);
    }

    /// Only the keys from `from` up to, but excluding, `to`.
    SortedTree range(byte[] from, byte[] to) {
        return new SortedTree(order, head(tail(root, from, true), to, false), insertions);
    }

    private Item head(Item at, byte[] key, boolean orEqual) {
        if (at == null) {
            return null;
        }
        return isBelow(at, key, orEqual)
                ? at.with(at.left, head(at.right, key, orEqual))
                : head(at.left, key, orEqual);
    }

    private Item tail(Item at, byte[] key, boolean orEqual) {
        if (at == null) {
            return null;
        }
        return isBelow(at, key, !orEqual)
                ? tail(at.right, key, orEqual)
                : at.with(tail(at.left, key, orEqual), at.right);
    }

    private static Item join(Item low, Item high) {
        if (low == null || high == null) {
            return low == null ? high : low;
        }
        return low.priority > high.priority
                ? low.with(low.left, join(low.right, high))
                : high.with(join(low, high.left), high.right);
    }

    /// Visits the keys and values in order.
    void forEach(BiConsumer<byte[], byte[]> action) {
        visit(root, action);
    }

    private static void visit(Item item, BiConsumer<byte[], byte[]> action) {
        if (item != null) {
            visit(item.left, action);
            action.accept(item.key, item.value);
            visit(item.right, action);
        }
    }
}
