package io.faultline.model.runtime.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The prepared statements of one MySQL connection. The server assigns their ids, so they are known
/// only to a reader that sees its replies.
final class MySqlStatements {

    private static final int SEQUENCE_OFFSET = 3;
    private static final int COMMAND_OFFSET = 4;
    private static final int ID_OFFSET = 5;
    private static final int ID_END = ID_OFFSET + Integer.BYTES;
    private static final byte COM_STMT_PREPARE = 0x16;
    private static final byte COM_STMT_EXECUTE = 0x17;
    private static final byte COM_STMT_CLOSE = 0x19;
    private static final byte OK = 0;
    private static final byte ERR = (byte) 0xFF;

    /// By id; looked up, never iterated.
    private final Map<Integer, ServedRequest> statements = new HashMap<>();

    private Optional<ServedRequest> preparing = Optional.empty();

    /// Consumes the leading packets that close statements. They get no reply, so they are no
    /// requests.
    void skipCloses(ByteBuffer bytes) {
        while (is(bytes.slice(), 0, COM_STMT_CLOSE)
                && statements.remove(bytes.slice().getInt(ID_OFFSET)) != null) {
            bytes.position(bytes.position() + ID_END);
        }
    }

    /// @return the statement that the packet executes
    Optional<ServedRequest> readRequest(ByteBuffer packet) {
        preparing =
                Optional.of(packet)
                        .filter(it -> is(it, 0, COM_STMT_PREPARE))
                        .map(it ->
                                ServedRequest.ofSql(
                                        StandardCharsets.UTF_8
                                                .decode(it.slice().position(ID_OFFSET))
                                                .toString()));
        return Optional.of(packet)
                .filter(it -> is(it, 0, COM_STMT_EXECUTE))
                .map(it -> statements.get(it.getInt(ID_OFFSET)));
    }

    Reply readReply(ByteBuffer packet) {
        preparing
                .filter(_ -> is(packet, 1, OK))
                .ifPresent(it -> statements.put(packet.getInt(ID_OFFSET), it));
        preparing = Optional.empty();
        return is(packet, 1, ERR) ? Reply.ERROR : Reply.SUCCESS;
    }

    private static boolean is(ByteBuffer packet, int sequence, byte type) {
        return packet.limit() >= ID_END
                && packet.get(SEQUENCE_OFFSET) == sequence
                && packet.get(COMMAND_OFFSET) == type;
    }
}
