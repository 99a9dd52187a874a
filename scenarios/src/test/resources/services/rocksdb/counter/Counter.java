import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactionStyle;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Writes numbered entries to two column families, and checks at each start that both hold the same
/// entries without a gap. The argument says how it makes them durable.
public class Counter {

    public static void main(String[] arguments) throws Exception {
        var mode = arguments[0];
        var options = new DBOptions().setCreateIfMissing(true).setCreateMissingColumnFamilies(true);
        options.setManualWalFlush(mode.equals("buffered")).setAtomicFlush(mode.equals("flush"));
        var family = new ColumnFamilyOptions();
        if (mode.equals("fifo")) {
            family.setCompactionStyle(CompactionStyle.FIFO);
        } else if (mode.equals("sync")) {
            family.setWriteBufferSize(64 << 10);
        }
        var families = new ArrayList<ColumnFamilyHandle>();
        var db =
                RocksDB.open(
                        options,
                        "db",
                        List.of(
                                new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, family),
                                new ColumnFamilyDescriptor(new byte[] {'b'}, family)),
                        families);
        int count = count(db, families.getFirst());
        System.out.println(
                count == count(db, families.getLast()) ? "recovered " + count : "damaged");
        var write = new WriteOptions().setSync(mode.equals("sync"));
        write.setDisableWAL(mode.equals("flush") || mode.equals("unlogged"));
        while (true) {
            try (var batch = new WriteBatch()) {
                for (var handle : families) {
                    batch.put(handle, key(count), value(count));
                }
                if (count % 7 == 0) {
                    Thread.currentThread().interrupt(); // Native code does not notice.
                }
                db.write(write, batch);
                if (mode.equals("flush")) {
                    db.flush(new FlushOptions(), families);
                }
                System.out.println("written " + ++count);
            } catch (RocksDBException e) {
                System.out.println("failed " + e.getStatus().getCodeString());
            }
            Thread.interrupted();
            Thread.sleep(50);
        }
    }

    private static int count(RocksDB db, ColumnFamilyHandle family) {
        int count = 0;
        try (var each = db.newIterator(family)) {
            for (each.seekToFirst(); each.isValid(); each.next(), count++) {
                if (!Arrays.equals(each.key(), key(count))
                        || !Arrays.equals(each.value(), value(count))) {
                    System.out.println("damaged");
                }
            }
        }
        return count;
    }

    private static byte[] key(int number) {
        return ByteBuffer.allocate(4).putInt(number).array();
    }

    private static byte[] value(int number) {
        var value = new byte[number * 997 % 5000];
        Arrays.fill(value, (byte) number);
        return value;
    }
}
