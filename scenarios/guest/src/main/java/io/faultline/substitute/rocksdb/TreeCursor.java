package io.faultline.substitute.rocksdb;

import io.faultline.substitute.rocksdb.SortedTree.Item;

import java.util.Arrays;
import java.util.Optional;

/// Implements the native methods of `RocksIterator` in Java, for the RocksDB substitute. It seeks
/// and steps through a snapshot of one column family's [SortedTree], honouring the iterate bounds
/// and `prefixSameAsStart`.
final class TreeCursor {

    private final RocksDatabase database;
    private final ColumnFamily family;
    private final byte[] lowerBound;
    private final byte[] upperBound;

    /// The length of the prefix that all keys after a seek must share; 0 if they need not.
    private final int prefixLength;

    private SortedTree tree;
    private Item current;
    private byte[] prefix;

    TreeCursor(RocksDatabase database, ColumnFamily family, OptionSet options, ReadView view) {
        this.database = database;
        this.family = family;
        this.tree = view.tree(family);
        this.lowerBound = readBoundOption(options, "iterateLowerBound");
        this.upperBound = readBoundOption(options, "iterateUpperBound");
        this.prefixLength =
                options.isEnabled("prefixSameAsStart")
                                && family.options().get("prefixLength") instanceof Long length
                        ? length.intValue()
                        : 0;
    }

    private static byte[] readBoundOption(OptionSet options, String name) {
        return Optional.ofNullable(options.referencedObject(name, SliceBytes.class))
                .map(SliceBytes::bytes)
                .orElse(null);
    }

    Object execute(NativeCall call) {
        var method = call.methodName().replace("Direct", "").replace("ByteArray", "");
        return switch (method) {
            case "isValid0" -> current != null;
            case "key0" -> copyToCaller(call, requireCurrent().key());
            case "value0" -> copyToCaller(call, requireCurrent().value());
            case "status0" -> null;
            default -> {
                current = nullIfOutOfRange(itemAfterMove(method, call));
                yield null;
            }
        };
    }

    private static Object copyToCaller(NativeCall call, byte[] bytes) {
        return call.arguments().size() == 1 ? bytes.clone() : (Object) call.fillOutputBuffer(bytes);
    }

    private Item requireCurrent() {
        if (current == null) {
            throw new IllegalStateException(
                    "a RocksIterator was used although isValid() is false; with the native library"
                            + " the result is undefined, and can be a crash of the JVM");
        }
        return current;
    }

    private Item itemAfterMove(String method, NativeCall call) {
        return switch (method) {
            case "next0" -> tree.after(requireCurrent().key(), false);
            case "prev0" -> tree.lastBefore(requireCurrent().key(), false);
            case "seekToFirst0" -> adoptPrefixOf(tree.after(lowerBound, true));
            case "seekToLast0" -> adoptPrefixOf(tree.lastBefore(upperBound, false));
            case "seek0" -> {
                var target = call.copyBufferArgument(0);
                prefix = prefixOf(target);
                yield tree.after(isBelowRange(target) ? lowerBound : target, true);
            }
            case "seekForPrev0" -> {
                var target = call.copyBufferArgument(0);
                prefix = prefixOf(target);
                yield isAboveRange(target)
                        ? tree.lastBefore(upperBound, false)
                        : tree.lastBefore(target, true);
            }
            case "refresh0", "refresh1" -> {
                tree =
                        call.objectOrDefault(ReadView.class, database.view(OptionSet.DEFAULTS))
                                .tree(family);
                yield null;
            }
            default -> throw call.unsupported();
        };
    }

    private Item adoptPrefixOf(Item item) {
        prefix = item == null ? null : prefixOf(item.key());
        return item;
    }

    private byte[] prefixOf(byte[] key) {
        return Arrays.copyOf(key, Math.min(prefixLength, key.length));
    }

    private Item nullIfOutOfRange(Item item) {
        return item == null
                        || isBelowRange(item.key())
                        || isAboveRange(item.key())
                        || !Arrays.equals(prefix, prefixOf(item.key()))
                ? null
                : item;
    }

    private boolean isBelowRange(byte[] key) {
        return lowerBound != null && tree.keyOrder().compare(key, lowerBound) < 0;
    }

    private boolean isAboveRange(byte[] key) {
        return upperBound != null && tree.keyOrder().compare(key, upperBound) >= 0;
    }
}
