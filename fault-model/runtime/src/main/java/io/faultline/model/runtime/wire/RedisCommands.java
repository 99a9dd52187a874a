package io.faultline.model.runtime.wire;

import io.faultline.model.observation.CallObserved;
import io.faultline.model.runtime.wire.Statement.Action;

import java.util.Locale;
import java.util.Set;

/// Classifies the commands of Redis. An unknown command counts as a write.
final class RedisCommands {

    /// Those with the flag `readonly` in the reply to `COMMAND`, as of Redis 8.8.
    private static final Set<String> READ_ONLY =
            words(
                    """
                    ARCOUNT ARGET ARGETRANGE ARGREP ARINFO ARLASTITEMS ARLEN ARMGET ARNEXT AROP
                    ARSCAN BITCOUNT BITFIELD_RO BITPOS DBSIZE DIGEST DUMP EVALSHA_RO EVAL_RO
                    EXISTS EXPIRETIME FCALL_RO GEODIST GEOHASH GEOPOS GEORADIUSBYMEMBER_RO
                    GEORADIUS_RO GEOSEARCH GET GETBIT GETRANGE HEXISTS HEXPIRETIME HGET HGETALL
                    HKEYS HLEN HMGET HPEXPIRETIME HPTTL HRANDFIELD HSCAN HSTRLEN HTTL HVALS KEYS
                    LCS LINDEX LLEN LOLWUT LPOS LRANGE MGET PEXPIRETIME PFCOUNT PTTL RANDOMKEY
                    SCAN SCARD SDIFF SINTER SINTERCARD SISMEMBER SMEMBERS SMISMEMBER SORT_RO
                    SRANDMEMBER SSCAN STRLEN SUBSTR SUNION TOUCH TTL TYPE VCARD VDIM VEMB
                    VGETATTR VINFO VISMEMBER VLINKS VRANDMEMBER VRANGE VSIM XLEN XPENDING XRANGE
                    XREAD XREVRANGE ZCARD ZCOUNT ZDIFF ZINTER ZINTERCARD ZLEXCOUNT ZMSCORE
                    ZRANDMEMBER ZRANGE ZRANGEBYLEX ZRANGEBYSCORE ZRANK ZREVRANGE ZREVRANGEBYLEX
                    ZREVRANGEBYSCORE ZREVRANK ZSCAN ZSCORE ZUNION
                    """);

    /// Those that concern the connection or inspect the server, and change no data.
    private static final Set<String> WITHOUT_DATA =
            words(
                    """
                    ASKING AUTH CLIENT CLUSTER COMMAND ECHO HELLO INFO LASTSAVE LATENCY MEMORY
                    OBJECT PING PSUBSCRIBE PUBSUB PUNSUBSCRIBE QUIT READONLY READWRITE REPLCONF
                    ROLE SELECT SENTINEL SLOWLOG SSUBSCRIBE SUBSCRIBE SUNSUBSCRIBE TIME
                    UNSUBSCRIBE UNWATCH WAIT WAITAOF WATCH XINFO
                    """);

    /// The subcommands that only inspect, of commands that can also change something.
    private static final Set<String> INSPECTIONS =
            Set.of("CONFIG GET", "FUNCTION LIST", "MODULE LIST", "SCRIPT EXISTS");

    /// Those that run Lua and may write. A script can build the name of any key, and only its hash
    /// may be on the wire.
    private static final Set<String> SCRIPTS = Set.of("EVAL", "EVALSHA", "FCALL");

    /// Those that write any number of keys.
    private static final Set<String> BULK_WRITES = Set.of("MSET", "MSETNX", "DEL", "UNLINK");

    private static final int HASH_LENGTH = 8;

    private RedisCommands() {}

    private static Set<String> words(String text) {
        return Set.of(text.split("\\s"));
    }

    /// The command, and for a script its function or the beginning of its hash. A client sends a
    /// script as `EVAL` once and as `EVALSHA` from then on, so both have one name.
    ///
    /// @param text begins with the command, and has a hash in place of the source of a script
    static String nameOf(String command, String text) {
        var words = text.split(" ", 3);
        if (!CallObserved.isScript(command) || words.length < 2) {
            return command;
        }
        if (command.startsWith("FCALL")) {
            return command + " " + words[1];
        }
        return command.replace("SHA", "")
                + " "
                + words[1].substring(0, Math.min(HASH_LENGTH, words[1].length()))
                        .toLowerCase(Locale.ROOT);
    }

    /// Both words are in upper case.
    ///
    /// @param argument the first one; empty if there is none
    /// @param isTruncated whether its text may lack the last arguments
    static Statement classify(String command, String argument, boolean isTruncated) {
        boolean isRead =
                READ_ONLY.contains(command)
                        || WITHOUT_DATA.contains(command)
                        || INSPECTIONS.contains(command + " " + argument);
        return new Statement(
                command,
                switch (command) {
                    case "MULTI" -> Action.BEGIN;
                    case "EXEC" -> Action.COMMIT;
                    case "DISCARD", "RESET" -> Action.ROLLBACK;
                    default -> isRead ? Action.READ : Action.WRITE;
                },
                SCRIPTS.contains(command) || isTruncated && BULK_WRITES.contains(command));
    }
}
