import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;

import org.bson.Document;

import java.util.HashSet;
import java.util.Set;

class MongoWrites extends Writes {
    private final MongoCollection<Document> ids =
            MongoClients.create("mongodb://db/?journal=true&timeoutMS=2000")
                    .getDatabase("shop")
                    .getCollection("ids");

    public static void main(String... arguments) throws InterruptedException {
        new MongoWrites().run(arguments[0]);
    }

    @Override
    void store(int id) {
        ids.insertOne(new Document("_id", id));
    }

    @Override
    Set<Integer> stored() {
        return ids.find().map(it -> it.getInteger("_id")).into(new HashSet<>());
    }
}
