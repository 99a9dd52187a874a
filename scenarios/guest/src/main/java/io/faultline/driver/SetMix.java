package io.faultline.driver;

import static io.faultline.driver.Placeholders.ID;
import static io.faultline.driver.Placeholders.KEY;

import io.faultline.driver.ClientSession.Decoder;
import io.faultline.jdk.GuestReport;
import io.faultline.model.script.Action;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The set workload of the test client, which detects lost writes: adds unique ids, optionally
/// reads each back, and finally lists them on every server.
final class SetMix implements OperationMix {

    private final UniqueIds ids;
    private final ServiceOperation write;
    private final ServiceOperation listOperation;
    private final Optional<ServiceOperation> readOperation;
    private final Optional<ServiceOperation> copyOperation;

    /// Present if the service assigns the ids.
    private final Optional<ServiceIds> serviceAssignedIds;

    private volatile Optional<SetAudit> audit = Optional.empty();
    private Map<String, String> warmUpWrite = Map.of();

    /// Whether the list or its copy lacked the first write at first, or a write got status 202.
    private boolean wasDeferred;

    private Runnable onDeferral = () -> {};

    /// Empty while the writes are not watched.
    private List<VisibilityWatch> watches = List.of();

    /// Whether the response to a look-up contained the id during the warm-up.
    private boolean lookupEchoesId;

    SetMix(UniqueIds ids, Map<String, ServiceOperation> endpoints) {
        this.ids = ids;
        write = endpoints.get("write");
        listOperation = endpoints.get("list");
        readOperation = Optional.ofNullable(endpoints.get("read"));
        copyOperation = Optional.ofNullable(endpoints.get("copy"));
        serviceAssignedIds = write.requestTemplate().optionalText("save.id").map(ServiceIds::new);
    }

    @Override
    public void warmUp(ClientSession session) throws RequestException, InterruptedException {
        if (warmUpWrite.isEmpty()) {
            if (copyOperation.isPresent() || !write.topic().equals(listOperation.topic())) {
                write.transport().awaitConsumers(write.requestTemplate());
            }
            warmUpWrite = addUniqueId(session);
        }
        try {
            listOperation.requireIdVisible(warmUpWrite.get(ID), warmUpWrite);
        } catch (RequestException e) {
            if (e.reason() == RequestException.Cause.REJECTED) {
                new GuestReport.WriteDeferred().send();
                wasDeferred = true;
            }
            throw e;
        }
        if (copyOperation.isPresent()) {
            try {
                copyOperation.get().requireIdVisible(warmUpWrite.get(ID), warmUpWrite);
            } catch (RequestException e) {
                wasDeferred |= e.reason() == RequestException.Cause.REJECTED;
                throw e;
            }
        }
        if (serviceAssignedIds.isPresent()) {
            warmUp(serviceAssignedIds.get());
        } else if (readOperation.isPresent()) {
            warmUp(readOperation.get());
        }
    }

    private void warmUp(ServiceIds service) throws RequestException, InterruptedException {
        if (readOperation.isPresent()) {
            readOperation.get().requireIdVisible(warmUpWrite.get(ID), warmUpWrite);
        }
        var earlier = new ArrayList<String>();
        for (var place : Stream.concat(Stream.of(listOperation), copyOperation.stream()).toList()) {
            for (var server : place.servers()) {
                earlier.addAll(place.selectValues(place.send(server, Map.of())));
            }
        }
        earlier.removeIf(warmUpWrite.get(ID)::equals);
        service.exclude(earlier);
    }

    /// The client's ids in a response, separated by spaces.
    private String ownIds(ServiceOperation endpoint, List<String> response)
            throws RequestException {
        return endpoint.extractIds(
                response,
                serviceAssignedIds.isPresent()
                        ? serviceAssignedIds.get().ownIdsFilter()
                        : ids::filterOwnIds);
    }

    private void warmUp(ServiceOperation lookup) throws RequestException, InterruptedException {
        var unused = ids.nextWriteValues(ids.randomKey());
        boolean isVisible = false;
        List<String> response = List.of();
        for (var server : lookup.servers()) {
            var absent = lookup.send(server, unused);
            lookup.responseShape().learn(absent);
            if (containsWrittenId(unused, absent)) {
                throw RequestException.rejected(
                        "'read' finds %s, which was never written; it must return status 404, or have 'ids'"
                                .formatted(unused.get(ID)));
            }
            response = lookup.send(server, warmUpWrite);
            lookup.responseShape().learn(response);
            lookupEchoesId |= ids.in(response).contains(warmUpWrite.get(ID));
            isVisible |= containsWrittenId(warmUpWrite, response);
        }
        if (!isVisible) {
            throw lookup.idNotVisibleError(warmUpWrite.get(ID), response);
        }
    }

    private boolean containsWrittenId(Map<String, String> values, List<String> response)
            throws RequestException {
        var lookup = readOperation.orElseThrow();
        var id = values.get(ID);
        if (lookup.hasSelector() || serviceAssignedIds.isPresent()) {
            return List.of(ownIds(lookup, response).split(" ")).contains(id);
        }

        var found = ids.in(response);
        if (found.isEmpty()
                && response.stream()
                        .anyMatch(it ->
                                lookupEchoesId
                                        ? !lookup.responseShape().matches(it)
                                        : lookup.responseShape().isUnexpectedMarkup(it)
                                                || ErrorBody.isReadError(it)
                                                        && !lookup.responseShape().matches(it))) {
            throw lookup.unreadableResponseError(response);
        }
        return lookupEchoesId ? found.contains(id) : !response.isEmpty();
    }

    private Map<String, String> addUniqueId(ClientSession session)
            throws RequestException, InterruptedException {
        var values = ids.nextWriteValues(ids.randomKey());
        var what = "add " + ids.clientName() + " " + values.get(ID);
        if (serviceAssignedIds.isEmpty()) {
            session.call(what, write, values, Decoder.NO_RESULT);
            return values;
        }
        return Map.of(
                KEY,
                values.get(KEY),
                ID,
                session.call(what, write, values, serviceAssignedIds.get()::assignedId));
    }

    @Override
    public void sendWrite(ClientSession session) throws RequestException, InterruptedException {
        watch(addUniqueId(session));
    }

    private void watch(Map<String, String> written) {
        if (!wasDeferred && write.transport().hasDeferredWrite()) {
            wasDeferred = true;
            onDeferral.run();
        }

        for (var watch : watches) {
            watch.onAcknowledged(written.get(ID));
        }
    }

    /// Runs an action as soon as writes are known to become visible after their acknowledgement:
    /// now, if the warm-up has shown that, or else at the first response that says so.
    void whenDeferred(Runnable action) {
        wasDeferred |= write.transport().hasDeferredWrite();
        if (wasDeferred) {
            action.run();
        } else {
            onDeferral = action;
        }
    }

    /// One for each server of the list and of its copy, which are told of all further writes.

    List<VisibilityWatch> createWatches(Duration minPause) {
        var created = new ArrayList<>(watchesOf(listOperation, false, minPause));
        copyOperation.ifPresent(it -> created.addAll(watchesOf(it, true, minPause)));
        watches = created;
        if (!warmUpWrite.isEmpty()) {
            watch(warmUpWrite);
        }
        return created;
    }

    private List<VisibilityWatch> watchesOf(
            ServiceOperation place, boolean isCopy, Duration minPause) {
        return place.servers().stream()
                .map(it -> new VisibilityWatch(() -> listIds(place, it), isCopy, it, minPause))
                .toList();
    }

    private List<String> listIds(ServiceOperation place, String server)
            throws RequestException, InterruptedException {
        var own = ownIds(place, place.send(server, Map.of()));
        return own.isEmpty() ? List.of() : List.of(own.split(" "));
    }

    @Override
    public void runNextOperation(ClientSession session)
            throws RequestException, InterruptedException {
        var values = addUniqueId(session);
        watch(values);
        if (audit.isPresent()) {
            audit.get().onAcknowledged(values.get(ID));
        }
        if (readOperation.isPresent()) {
            session.call(
                    "contains " + ids.clientName() + " " + values.get(ID),
                    readOperation.get(),
                    values,
                    response -> Boolean.toString(containsWrittenId(values, response)));
        }
    }

    /// Returns at the end of chaos.
    void serve(SetAudit audits) throws InterruptedException {
        audit = Optional.of(audits);
        if (!warmUpWrite.isEmpty()) {
            audits.onAcknowledged(warmUpWrite.get(ID));
        }
        audits.serve(() -> {
            var lists = new ArrayList<List<String>>();
            for (var place :
                    Stream.concat(Stream.of(listOperation), copyOperation.stream()).toList()) {
                for (var server : place.servers()) {
                    lists.add(listIds(place, server));
                }
            }
            return lists;
        });
    }

    @Override
    public List<Action> finalReads() {
        var reads = new ArrayList<>(finalListActions("list", listOperation));
        copyOperation.ifPresent(endpoint -> reads.addAll(finalListActions("scan", endpoint)));
        return reads;
    }

    private List<Action> finalListActions(String verb, ServiceOperation endpoint) {
        // A copy on the same server is another place.
        var request = endpoint.requestTemplate();
        var place =
                request.optionalText("path")
                        .or(() ->
                                request.optionalText("query")
                                        .or(() -> request.optionalText("collection"))
                                        .map(_ -> "/copy"));
        var suffix = verb.equals("scan") ? place.orElse("") : "";
        return endpoint.servers().stream()
                .<Action>map(server ->
                        session ->
                                session.call(
                                        verb + " " + ids.clientName() + " " + server + suffix,
                                        endpoint,
                                        List.of(server),
                                        Map.of(),
                                        response -> ownIds(endpoint, response)))
                .toList();
    }
}
