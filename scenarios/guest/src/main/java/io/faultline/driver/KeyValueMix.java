package io.faultline.driver;

import static io.faultline.driver.Placeholders.ID;
import static io.faultline.driver.Placeholders.KEY;

import io.faultline.driver.ClientSession.Decoder;
import io.faultline.model.script.Action;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/// The key-value workload of the test client: each operation picks one of a few keys and, with
/// equal probability, reads it or updates it (overwrites or appends) with a unique value.
final class KeyValueMix implements OperationMix {

    private final UniqueIds idGenerator;
    private final ServiceOperation update;
    private final ServiceOperation read;
    private Map<String, String> warmUpWrite = Map.of();

    KeyValueMix(UniqueIds idGenerator, Map<String, ServiceOperation> endpoints) {
        this.idGenerator = idGenerator;
        update = endpoints.getOrDefault("append", endpoints.get("write"));
        read = endpoints.get("read");
    }

    @Override
    public void warmUp(ClientSession session) throws RequestException, InterruptedException {
        if (warmUpWrite.isEmpty()) {
            warmUpWrite = update(session);
        }
        read.requireIdVisible(warmUpWrite.get(ID), warmUpWrite);
        // A service may answer for a missing key with a default instead of status 404.
        for (var unwritten :
                idGenerator.keys().stream()
                        .filter(it -> !it.equals(warmUpWrite.get(KEY)))
                        .limit(1)
                        .toList()) {
            try {
                read.responseShape()
                        .learn(read.send(read.servers().getFirst(), Map.of(KEY, unwritten)));
            } catch (RequestException _) {
                // Such reads fail during the load too, and the history has their outcome.
            }
        }
    }

    private Map<String, String> update(ClientSession session)
            throws RequestException, InterruptedException {
        var values = idGenerator.nextWriteValues(idGenerator.randomKey());
        session.call(
                update.name() + " " + values.get(KEY) + " " + values.get(ID),
                update,
                values,
                Decoder.NO_RESULT);
        return values;
    }

    private void read(ClientSession session, String key)
            throws RequestException, InterruptedException {
        session.call(
                "read " + key,
                read,
                Map.of(KEY, key),
                response -> read.extractIds(response, idGenerator::filterOwnIds));
    }

    @Override
    public void sendWrite(ClientSession session) throws RequestException, InterruptedException {
        update(session);
    }

    @Override
    public void runNextOperation(ClientSession session)
            throws RequestException, InterruptedException {
        if (ThreadLocalRandom.current().nextBoolean()) {
            update(session);
        } else {
            read(session, idGenerator.randomKey());
        }
    }

    @Override
    public List<Action> finalReads() {
        return idGenerator.keys().stream()
                .<Action>map(key -> session -> read(session, key))
                .toList();
    }
}
