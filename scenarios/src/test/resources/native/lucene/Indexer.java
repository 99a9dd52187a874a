import io.netty.buffer.Unpooled;

import org.apache.lucene.document.StoredField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.store.MMapDirectory;

import java.nio.file.Path;
import java.util.List;

/// Lucene links to `getpagesize` and `posix_madvise`, and Netty to `malloc` and `free`.
class Indexer {
    public static void main(String[] args) throws Exception {
        var directory = new MMapDirectory(Path.of("segments"));
        try (var writer = new IndexWriter(directory, new IndexWriterConfig())) {
            writer.addDocument(List.of(new StoredField("start", System.currentTimeMillis())));
        }
        var buffer = Unpooled.directBuffer().writeLong(7);
        int count = DirectoryReader.open(directory).numDocs();
        System.out.println(count + " documents, direct buffer holds " + buffer.readLong());
        buffer.release();
        Thread.sleep(60_000);
    }
}
