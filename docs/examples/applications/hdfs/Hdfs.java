import io.faultline.client.Entries;

import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.hdfs.HdfsConfiguration;
import org.apache.hadoop.hdfs.server.datanode.DataNode;
import org.apache.hadoop.hdfs.server.namenode.NameNode;
import org.apache.hadoop.metrics2.lib.DefaultMetricsSystem;

import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Starts a name node, a data node, or a client that stores each entry in a file.
class Hdfs {

    private static final Path ENTRIES = new Path("/entries");

    /// @param args `namenode`, `datanode`, `write` or `verify`
    public static void main(String... args) throws IOException, InterruptedException {
        var settings = new HdfsConfiguration();
        switch (args[0]) {
            case "namenode" -> startNameNode(settings);
            case "datanode" -> DataNode.createDataNode(null, settings);
            case "write" -> {
                var files = FileSystem.get(settings);
                Entries.write(Duration.ofMillis(500), entry -> write(files, entry));
            }
            default -> Entries.verify(List.of("hdfs"), _ -> read(FileSystem.get(settings)));
        }
    }

    private static void startNameNode(Configuration settings)
            throws IOException, InterruptedException {
        // Formatting registers the same metrics as the server does.
        DefaultMetricsSystem.setMiniClusterMode(true);
        if (!new File(settings.get("hadoop.tmp.dir")).exists()) {
            NameNode.format(settings);
        }
        NameNode.createNameNode(new String[0], settings).join();
    }

    private static void write(FileSystem files, String entry) throws IOException {
        try (var out = files.create(new Path(ENTRIES, entry))) {
            out.writeUTF(entry);
        }
    }

    /// A write that failed may have left an empty file.
    private static List<String> read(FileSystem files) throws IOException {
        var entries = new ArrayList<String>();
        for (var file : files.listStatus(ENTRIES)) {
            if (file.getLen() > 0) {
                try (var in = files.open(file.getPath())) {
                    entries.add(in.readUTF());
                }
            }
        }
        return entries;
    }
}
