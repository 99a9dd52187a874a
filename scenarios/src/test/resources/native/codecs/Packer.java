import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.luben.zstd.ZstdInputStream;
import com.github.luben.zstd.ZstdOutputStream;

import net.jpountz.lz4.LZ4Factory;

import org.xerial.snappy.Snappy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Random;

/// Compresses random text with three codecs in a row, and restores it.
class Packer {
    public static void main(String[] args) throws Exception {
        var text = new Random().ints(20_000, 0, 50).boxed().toList().toString().getBytes(UTF_8);
        var lz4 = LZ4Factory.fastestInstance();
        var inner = Snappy.compress(lz4.fastCompressor().compress(text));
        var packed = new ByteArrayOutputStream();
        try (var out = new ZstdOutputStream(packed).setWorkers(Integer.parseInt(args[0]))) {
            out.write(inner);
        }
        var in = new ZstdInputStream(new ByteArrayInputStream(packed.toByteArray()));
        var back =
                lz4.safeDecompressor()
                        .decompress(Snappy.uncompress(in.readAllBytes()), text.length);
        if (Arrays.equals(text, back)) {
            System.out.println("restored by zstd, snappy and " + lz4 + " from " + packed.size());
        }
        Thread.sleep(60_000);
    }
}
