package io.faultline.substitute.redis;

import com.github.fppt.jedismock.datastructures.RMZSet;
import com.github.fppt.jedismock.datastructures.Slice;
import com.github.fppt.jedismock.operations.RedisOperation;
import com.github.fppt.jedismock.operations.server.MockExecutor;
import com.github.fppt.jedismock.server.RedisCommandInterceptor;
import com.github.fppt.jedismock.server.Response;
import com.github.fppt.jedismock.storage.OperationExecutorState;

import io.faultline.substitute.Substitute;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Intercepts every command of the Redis substitute before jedis-mock executes it. It implements
/// server commands such as `INFO` and `SAVE`, counts changes for snapshots, corrects some replies,
/// and rejects commands that jedis-mock lacks or only pretends to support.
final class CommandFilter implements RedisCommandInterceptor {

    private static final String REDIS_VERSION = "7.4.0";

    private static final Set<String> WRITE_COMMANDS =
            Set.of(
                    ("append blpop brpop brpoplpush bzmpop bzpopmax bzpopmin copy decr decrby del"
                         + " eval evalsha expire expireat flushall flushdb getdel getex getset hdel"
                         + " hexpire hexpireat hincrby hincrbyfloat hmset hpersist hpexpire"
                         + " hpexpireat hset hsetnx incr incrby incrbyfloat linsert lpop lpush"
                         + " lpushx lrem lset ltrim move mset msetnx persist pexpire pexpireat"
                         + " pfadd pfmerge psetex rename rpop rpoplpush rpush rpushx sadd"
                         + " sdiffstore set setbit setex setnx setrange sinterstore smove spop srem"
                         + " sunionstore unlink xadd xdel xtrim zadd zdiffstore zincrby zinterstore"
                         + " zmpop zpopmax zpopmin zrangestore zrem zremrangebylex zremrangebyrank"
                         + " zremrangebyscore zunionstore")
                            .split(" "));

    /// jedis-mock rounds the scores in their replies.
    private static final Set<String> SCORE_ROUNDING_COMMANDS =
            Set.of(
                    "zpopmin zpopmax bzpopmin bzpopmax zmpop bzmpop zmscore zdiff zinter zunion"
                            .split(" "));

    /// Parts of the errors with which jedis-mock rejects what Redis may accept.
    private static final List<String> LIMITATION_MESSAGES =
            List.of(
                    "Unsupported o",
                    "not supported",
                    "syntax error",
                    "Unknown command called from script",
                    "nonexistent global variable",
                    "attempt to call",
                    "java.",
                    "-null");

    private final SavePolicy savePolicy;

    /// The state of the connection that loaded the snapshot; null before its first command.
    private volatile OperationExecutorState loaderState;

    private volatile boolean isSnapshotLoaded;
    private volatile boolean notificationsEnabled;

    CommandFilter(SavePolicy savePolicy) {
        this.savePolicy = savePolicy;
    }

    void markLoaded() {
        isSnapshotLoaded = true;
    }

    private void saveSnapshot() {
        savePolicy.save(loaderState);
    }

    /// Saves and exits. Like Redis, it acknowledges no write that the last snapshot lacks.
    void shutDown() {
        synchronized (savePolicy) {
            synchronized (loaderState.lock()) {
                Runtime.getRuntime().halt(savePolicy.save(loaderState) ? 0 : 1);
            }
        }
    }

    /// Runs once a second to save a due snapshot and expire keys. Keys expire when they are read,
    /// so they are swept only if a client may be waiting for the event.
    void runPeriodicTasks() {
        if (savePolicy.isSaveDue()) {
            saveSnapshot();
        }
        for (int index = 0; notificationsEnabled && index < SnapshotFile.DATABASE_COUNT; index++) {
            synchronized (loaderState.lock()) {
                loaderState.base(index).keys();
            }
        }
    }

    @Override
    public Slice execCommand(OperationExecutorState state, String name, List<Slice> arguments) {
        if (!isSnapshotLoaded) {
            loaderState = state;
            return MockExecutor.proceed(state, name, arguments);
        }
        var first = lowerCaseArgument(arguments, 0);
        return switch (name) {
            // Older versions of Lettuce fall back to RESP2 after this error, but not after NOPROTO.
            case "hello" ->
                    first.equals("3")
                            ? Response.error("ERR unknown command 'HELLO'")
                            : helloReply();
            case "info" ->
                    bulkString(
                            "# Server\r\nredis_version:"
                                    + REDIS_VERSION
                                    + "\r\n"
                                    + "redis_mode:standalone\r\n"
                                    + "# Persistence\r\n"
                                    + "loading:0\r\n"
                                    + "# Replication\r\n"
                                    + "role:master\r\n"
                                    + "connected_slaves:0\r\n");
            case "lastsave" -> Response.integer(savePolicy.lastSaveEpochSeconds());
            case "save" ->
                    savePolicy.save(loaderState)
                            ? Response.OK
                            : Response.error("ERR saving failed");
            case "bgsave" -> {
                new Thread(this::saveSnapshot, "bgsave").start();
                yield Slice.create("+Background saving started\r\n");
            }
            case "client" -> {
                // Clients probe for this extension of Redis Enterprise, and expect a refusal.
                if (first.equals("maint_notifications")) {
                    yield Response.error("ERR unknown subcommand 'MAINT_NOTIFICATIONS'");
                }
                yield Set.of("setname", "getname", "setinfo", "reply").contains(first)
                        ? checkAndExecute(state, name, arguments)
                        : refuseCommand(state, "this command", name, arguments);
            }
            case "config" -> {
                boolean isSupported =
                        lowerCaseArgument(arguments, 1).equals("notify-keyspace-events")
                                && arguments.size() <= 3;
                notificationsEnabled |= isSupported && first.equals("set");
                yield isSupported
                        ? checkAndExecute(state, name, arguments)
                        : refuseCommand(state, "this setting", name, arguments);
            }
            case "type" -> {
                // jedis-mock replies with a bulk string instead of a status.
                var reply = checkAndExecute(state, name, arguments);
                yield reply.data()[0] == '$'
                        ? Slice.create("+" + reply.toString().split("\r\n")[1] + "\r\n")
                        : reply;
            }
            case "zscore" -> {
                // jedis-mock writes a fraction with an exponent.
                var reply = checkAndExecute(state, name, arguments);
                var lines = reply.toString().split("\r\n");
                yield lines.length == 2 && lines[1].contains("e")
                        ? bulkString(Double.toString(Double.parseDouble(lines[1])))
                        : reply;
            }
            case "cluster" -> Response.error("ERR This instance has cluster support disabled");
            default -> checkAndExecute(state, name, arguments);
        };
    }

    private Slice checkAndExecute(
            OperationExecutorState state, String name, List<Slice> arguments) {
        boolean writes = WRITE_COMMANDS.contains(name);
        if (writes && savePolicy.hasLastSaveFailed()) {
            state.errorTransaction();
            return Response.error(
                    "MISCONF Redis is configured to save RDB snapshots, but it's currently unable"
                            + " to persist to disk.");
        }
        if (SCORE_ROUNDING_COMMANDS.contains(name) && hasFractionalScores(state, arguments)) {
            return refuseCommand(state, "fractional scores in this command", name, arguments);
        }
        var reply = execute(state, name, arguments);
        var error = errorIn(reply, name);
        if (LIMITATION_MESSAGES.stream().anyMatch(error::contains)) {
            var what =
                    error.contains("Unsupported operation")
                            ? "this command"
                            : "this command, if it is valid (jedis-mock: "
                                    + error.substring(1)
                                    + ")";
            return refuseCommand(state, what, name, arguments);
        }
        if (writes && error.isEmpty() && !reply.equals(Response.NULL)) {
            savePolicy.recordChange();
        }
        return reply;
    }

    /// Runs a command, or queues it for `EXEC`.
    private static Slice execute(OperationExecutorState state, String name, List<Slice> arguments) {
        RedisOperation command = () -> MockExecutor.proceed(state, name, arguments);
        if (!state.isTransactionModeOn()) {
            return withWorkarounds(state, name, arguments, command).execute();
        }
        int queued = state.tx().size();
        var reply = command.execute();
        if (state.tx().size() > queued) {
            var operation = withWorkarounds(state, name, arguments, state.tx().removeLast());
            state.tx().add(() -> executeCatchingErrors(operation));
        }
        return reply;
    }

    private static RedisOperation withWorkarounds(
            OperationExecutorState state, String name, List<Slice> arguments, RedisOperation run) {
        return WRITE_COMMANDS.contains(name) ? new InPlaceWrite(state, name, arguments, run) : run;
    }

    /// An exception would make jedis-mock skip the rest of the transaction.
    private static Slice executeCatchingErrors(RedisOperation queued) {
        try {
            return queued.execute();
        } catch (RuntimeException e) {
            return Response.error(String.valueOf(e.getMessage()));
        }
    }

    private static boolean hasFractionalScores(OperationExecutorState state, List<Slice> keys) {
        synchronized (state.lock()) {
            return keys.stream()
                    .anyMatch(key ->
                            state.base().getValue(key) instanceof RMZSet set
                                    && set.entries(false).stream()
                                            .anyMatch(it ->
                                                    it.getScore() != Math.rint(it.getScore())));
        }
    }

    /// The error that a reply is, or that one of the replies to `EXEC` is; empty if none.
    private static String errorIn(Slice reply, String name) {
        var bytes = reply.data();
        if (bytes.length == 0 || bytes[0] != '-' && !name.equals("exec")) {
            return "";
        }
        return new String(bytes, StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.startsWith("-"))
                .findFirst()
                .orElse("");
    }

    static Slice refuseCommand(
            OperationExecutorState state, String what, String name, List<Slice> arguments) {
        state.errorTransaction();
        var command =
                Stream.concat(
                                Stream.of(name.toUpperCase(Locale.ROOT)),
                                arguments.stream().map(Slice::toString))
                        .collect(Collectors.joining(" "));
        return Response.error("ERR " + Substitute.REDIS.reportUnsupported(what, command));
    }

    private static Slice helloReply() {
        return Response.array(
                List.of(
                        bulkString("server"),
                        bulkString("redis"),
                        bulkString("version"),
                        bulkString(REDIS_VERSION),
                        bulkString("proto"),
                        Response.integer(2),
                        bulkString("id"),
                        Response.integer(1),
                        bulkString("mode"),
                        bulkString("standalone"),
                        bulkString("role"),
                        bulkString("master"),
                        bulkString("modules"),
                        Response.array(List.of())));
    }

    private static Slice bulkString(String text) {
        return Response.bulkString(Slice.create(text));
    }

    private static String lowerCaseArgument(List<Slice> arguments, int index) {
        return index < arguments.size()
                ? arguments.get(index).toString().toLowerCase(Locale.ROOT)
                : "";
    }
}
