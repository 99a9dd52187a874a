package io.faultline.scenario.search;

import io.faultline.report.WholeFile;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;

/// The checkpoint of the [MeasurementPool]s in a search's directory. It only saves time: without
/// it, the seeds are run again for their measurements.
public final class PoolFile {

    public static final String NAME = "measurements.pool";

    /// Goes up with any change of the layout.
    private static final int FORMAT = 1;

    private PoolFile() {}

    /// None if the file is missing, damaged or in another format.
    public static List<MeasurementPool> read(Path directory) throws IOException {
        var file = directory.resolve(NAME);
        if (!Files.exists(file)) {
            return List.of();
        }
        try (var packed = Files.newInputStream(file);
                var unpacked = new GZIPInputStream(packed);
                // Reading to the end verifies the checksum before any byte is believed.
                var in = new DataInputStream(new ByteArrayInputStream(unpacked.readAllBytes()))) {
            var pools = new ArrayList<MeasurementPool>();
            if (in.readInt() == FORMAT) {
                while (in.available() > 0) {
                    pools.add(MeasurementPool.readFrom(in));
                }
            }
            return pools;
        } catch (ZipException | EOFException _) {
            return List.of();
        }
    }

    /// Replaces the file atomically; without pools, it writes nothing.
    public static void write(Path directory, List<MeasurementPool> pools) throws IOException {
        if (pools.isEmpty()) {
            return;
        }
        WholeFile.writeDurably(
                directory.resolve(NAME),
                file -> {
                    try (var packed = new GZIPOutputStream(file);
                            var out = new DataOutputStream(new BufferedOutputStream(packed))) {
                        out.writeInt(FORMAT);
                        for (var pool : pools) {
                            pool.writeTo(out);
                        }
                    }
                });
    }
}
