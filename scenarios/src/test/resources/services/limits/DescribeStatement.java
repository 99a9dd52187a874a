import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/// Has PostgreSQL describe a statement with one parameter, and prints the parameter's type OID.
class DescribeStatement {

    /// @param arguments the type OIDs to declare
    public static void main(String[] arguments) throws IOException {
        try (var socket = new Socket("db", 5432)) {
            var out = new DataOutputStream(socket.getOutputStream());
            send(out, "", "\0\3\0\0user\0postgres\0\0".getBytes(StandardCharsets.UTF_8));
            var bytes = new ByteArrayOutputStream();
            var parse = new DataOutputStream(bytes);
            parse.writeBytes("\0SELECT 1 + $1\0");
            parse.writeShort(arguments.length);
            for (var oid : arguments) {
                parse.writeInt(Integer.parseInt(oid));
            }
            send(out, "P", bytes.toByteArray());
            send(out, "D", "S\0".getBytes(StandardCharsets.UTF_8));
            send(out, "S", new byte[0]);
            var in = new DataInputStream(socket.getInputStream());
            int type = in.readByte();
            for (; type != 't' && type != 'E'; type = in.readByte()) {
                in.skipNBytes(in.readInt() - 4);
            }
            in.skipNBytes(6);
            System.out.println(type == 't' ? "type " + in.readInt() : "error");
        }
    }

    private static void send(DataOutputStream out, String type, byte[] body) throws IOException {
        out.writeBytes(type);
        out.writeInt(body.length + 4);
        out.write(body);
    }
}
