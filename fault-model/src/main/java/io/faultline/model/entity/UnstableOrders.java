package io.faultline.model.entity;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Collects the lines of the user's code that make a collection whose order may differ between
/// JVMs, because [StableOrder] does not reach it.
final class UnstableOrders {
    private static final Set<String> HASH_TABLES =
            Set.of(
                    "HashSet.<init>",
                    "HashSet.newHashSet",
                    "HashMap.<init>",
                    "HashMap.newHashMap",
                    "ConcurrentHashMap.<init>",
                    "ConcurrentHashMap.newKeySet",
                    "Collectors.toSet",
                    "Collectors.toMap",
                    "Collectors.groupingBy");

    private final Set<String> shuffled = new LinkedHashSet<>();
    private final Set<String> hashTables = new LinkedHashSet<>();
    private boolean usesIdentityHashedEnum;

    /// @param isRewritten whether [StableOrderRewriter] has seen the call
    void noteCall(Class<?> owner, String method, String place, boolean isRewritten) {
        var call = owner.getSimpleName() + "." + method;
        if (!UserFields.isOfJdk(owner)) {
            noteUse(owner);
        } else if (HASH_TABLES.contains(call)) {
            hashTables.add("a hash table in " + place);
        } else if (!isRewritten
                && StableOrderRewriter.shuffles(owner.getName().replace('.', '/'), method)) {
            shuffled.add(call + " in " + place);
        }
    }

    void noteUse(Class<?> type) {
        usesIdentityHashedEnum |=
                type.isEnum()
                        && !UserFields.isOfJdk(type)
                        && !UserFields.isOfSimulator(type)
                        && !(isRewritten(type) && StableOrder.canHashEnums());
    }

    static boolean isRewritten(Class<?> type) {
        return type.getClassLoader() instanceof StableOrderRewriter.Loader;
    }

    /// Those whose order is shuffled, or may depend on the user's enum constants.
    List<String> likely() {
        return usesIdentityHashedEnum ? possible() : List.copyOf(shuffled);
    }

    /// Also the other hash tables, whose keys may have no `hashCode` of their own.
    List<String> possible() {
        var all = new ArrayList<>(shuffled);
        all.addAll(hashTables);
        return all;
    }
}
