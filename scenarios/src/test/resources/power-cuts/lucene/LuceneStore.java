import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.LogDocMergePolicy;
import org.apache.lucene.index.Term;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.FSDirectory;
import org.apache.lucene.store.FilterDirectory;

import java.nio.file.Path;
import java.util.Collection;

/// Verifies a Lucene index, then commits one document after another.
class LuceneStore {

    public static void main(String[] args) throws Exception {
        Directory directory = FSDirectory.open(Path.of("index"));
        if (!Boolean.getBoolean("sync")) {
            directory =
                    new FilterDirectory(directory) {
                        @Override
                        public void sync(Collection<String> names) {}

                        @Override
                        public void syncMetaData() {}
                    };
        }
        // A commit syncs every file, so few segments keep it short, and cuts reach all its phases.
        var merges = new LogDocMergePolicy();
        merges.setMergeFactor(3);
        merges.setNoCFSRatio(1);
        var writer = new IndexWriter(directory, new IndexWriterConfig().setMergePolicy(merges));
        int count;
        try (var reader = DirectoryReader.open(writer)) {
            for (var leaf : reader.leaves()) {
                leaf.reader().checkIntegrity();
            }
            count = reader.docFreq(new Term("text", "number"));
        }
        System.out.println("found " + count);
        for (int i = 0; i < 100; i++) {
            var document = new Document();
            document.add(new TextField("text", "number " + ++count, Field.Store.YES));
            writer.addDocument(document);
            System.out.println("committing " + count);
            writer.commit();
            System.out.println("committed " + count);
            if (!Boolean.getBoolean("sync")) {
                Thread.sleep(10);
            }
        }
    }
}
