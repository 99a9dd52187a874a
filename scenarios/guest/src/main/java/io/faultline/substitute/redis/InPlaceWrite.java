package io.faultline.substitute.redis;

import com.github.fppt.jedismock.datastructures.RMDataStructure;
import com.github.fppt.jedismock.datastructures.RMList;
import com.github.fppt.jedismock.datastructures.RMSet;
import com.github.fppt.jedismock.datastructures.RMZSet;
import com.github.fppt.jedismock.datastructures.Slice;
import com.github.fppt.jedismock.operations.RedisOperation;
import com.github.fppt.jedismock.storage.OperationExecutorState;

import java.util.List;
import java.util.Set;

/// Wraps a write command of the Redis substitute to work around two jedis-mock bugs: when it
/// changes a value in place, it drops the key's expiry time and does not notify `WATCH` of removed
/// elements.
record InPlaceWrite(
        OperationExecutorState state,
        String commandName,
        List<Slice> arguments,
        RedisOperation wrappedWrite)
        implements RedisOperation {

    /// With the commands that end in `store`, those that may remove an expiry time in Redis too.
    private static final Set<String> EXPIRY_CLEARING_COMMANDS =
            Set.of("copy", "getex", "getset", "mset", "persist", "rename", "set");

    /// @param expiryTime null or negative if it does not expire
    private record Key(Slice name, RMDataStructure value, int size, Long expiryTime) {

        boolean hasExpiry() {
            return expiryTime != null && expiryTime >= 0;
        }
    }

    @Override
    public Slice execute() {
        synchronized (state.lock()) {
            var keys =
                    arguments.stream().map(this::keyState).filter(it -> it.value != null).toList();
            var reply = wrappedWrite.execute();
            for (var before : keys) {
                var after = keyState(before.name);
                if (after.size != before.size) {
                    state.base().markKeyModified(before.name);
                }
                if (after.value == null || after.hasExpiry() || !before.hasExpiry()) {
                    continue;
                }
                if (commandName.startsWith("eval")) {
                    // The script may have called PERSIST, so the right expiry time is unknown.
                    if (after.value == before.value) {
                        reply =
                                CommandFilter.refuseCommand(
                                        state,
                                        "scripts that change an expiring key and set no new expiry",
                                        commandName,
                                        arguments);
                    }
                } else if (!EXPIRY_CLEARING_COMMANDS.contains(commandName)
                        && !commandName.endsWith("store")) {
                    state.base().setDeadline(before.name, before.expiryTime);
                }
            }
            return reply;
        }
    }

    private Key keyState(Slice key) {
        var value = state.base().getValue(key);
        int size =
                switch (value) {
                    case RMList list -> list.getStoredData().size();
                    case RMSet set -> set.getStoredData().size();
                    case RMZSet set -> set.size();
                    case null, default -> 0;
                };
        return new Key(key, value, size, state.base().getDeadline(key));
    }
}
