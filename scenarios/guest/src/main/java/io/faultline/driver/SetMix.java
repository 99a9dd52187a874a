package io.faultline.driver;

import static io.faultline.driver.Placeholders.ID;
import static io.faultline.driver.Placeholders.KEY;

import io.faultline.driver.ClientSession.Decoder;
import io.faultline.jdk.GuestReport;
import io.faultline.model.script.Action;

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
    private final ServiceOperation list;
    private final Optional<ServiceOperation> read;
    private final Optional<ServiceOperation> copy;

    /// Present if the service assigns the ids.
    private final Optional<ServiceIds> serviceAssignedIds;

    private Map<String, String> warmUpWrite = Map.of();

    /// Whether the response to a look-up contained the id during the warm-up.
    private boolean lookupEchoesId;

    SetMix(UniqueIds ids, Map<String, ServiceOperation> endpoints) {
        this.ids = ids;
        write = endpoints.get("write");
        list = endpoints.get("list");
        read = Optional.ofNullable(endpoints.get("read"));
        copy = Optional.ofNullable(endpoints.get("copy"));
        serviceAssignedIds = write.request().optional("save.id").map(ServiceIds::new);
    }

    @Override
    public void prepare(ClientSession session) throws RequestException, InterruptedException {
        if (warmUpWrite.isEmpty()) {
            warmUpWrite = add(session);
        }
        try {
            list.requireVisible(warmUpWrite.get(ID), warmUpWrite);
        } catch (RequestException e) {
            if (e.reason() == RequestException.Cause.REJECTED) {
                new GuestReport.WriteDeferred().send();
            }
            throw e;
        }
        if (copy.isPresent()) {
            copy.get().requireVisible(warmUpWrite.get(ID), warmUpWrite);
        }
        if (serviceAssignedIds.isPresent()) {
            prepare(serviceAssignedIds.get());
        } else if (read.isPresent()) {
            prepare(read.get());
        }
    }

    private void prepare(ServiceIds service) throws RequestException, InterruptedException {
        if (read.isPresent()) {
            read.get().requireVisible(warmUpWrite.get(ID), warmUpWrite);
        }
        var earlier = new ArrayList<String>();
        for (var place : Stream.concat(Stream.of(list), copy.stream()).toList()) {
            for (var server : place.servers()) {
                earlier.addAll(place.values(place.send(server, Map.of())));
            }
        }
        earlier.removeIf(warmUpWrite.get(ID)::equals);
        service.exclude(earlier);
    }

    /// The client's ids in a response, separated by spaces.
    private String ownIds(ServiceOperation endpoint, List<String> response)
            throws RequestException {
        return endpoint.ids(
                response,
                serviceAssignedIds.isPresent()
                        ? serviceAssignedIds.get().filter()
                        : ids::filterOwnIds);
    }

    private void prepare(ServiceOperation lookup) throws RequestException, InterruptedException {
        var unused = ids.nextWriteValues(ids.randomKey());
        boolean isVisible = false;
        List<String> response = List.of();
        for (var server : lookup.servers()) {
            var absent = lookup.send(server, unused);
            lookup.shape().learn(absent);
            if (isFound(unused, absent)) {
                throw RequestException.rejected(
                        "'read' finds %s, which was never written; it must return status 404, or have 'ids'"
                                .formatted(unused.get(ID)));
            }
            response = lookup.send(server, warmUpWrite);
            lookup.shape().learn(response);
            lookupEchoesId |= ids.in(response).contains(warmUpWrite.get(ID));
            isVisible |= isFound(warmUpWrite, response);
        }
        if (!isVisible) {
            throw lookup.idNotVisibleError(warmUpWrite.get(ID), response);
        }
    }

    private boolean isFound(Map<String, String> values, List<String> response)
            throws RequestException {
        var lookup = read.orElseThrow();
        var id = values.get(ID);
        if (lookup.hasSelector() || serviceAssignedIds.isPresent()) {
            return List.of(ownIds(lookup, response).split(" ")).contains(id);
        }

        var found = ids.in(response);
        if (found.isEmpty()
                && response.stream()
                        .anyMatch(it ->
                                lookupEchoesId
                                        ? !lookup.shape().matches(it)
                                        : lookup.shape().isUnexpectedMarkup(it)
                                                || ErrorBody.isReadError(it)
                                                        && !lookup.shape().matches(it))) {
            throw lookup.unreadableResponseError(response);
        }
        return lookupEchoesId ? found.contains(id) : !response.isEmpty();
    }

    private Map<String, String> add(ClientSession session)
            throws RequestException, InterruptedException {
        var values = ids.nextWriteValues(ids.randomKey());
        var what = "add " + ids.client() + " " + values.get(ID);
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
    public void write(ClientSession session) throws RequestException, InterruptedException {
        add(session);
    }

    @Override
    public void step(ClientSession session) throws RequestException, InterruptedException {
        var values = add(session);
        if (read.isPresent()) {
            session.call(
                    "contains " + ids.client() + " " + values.get(ID),
                    read.get(),
                    values,
                    response -> Boolean.toString(isFound(values, response)));
        }
    }

    @Override
    public List<Action> finalReads() {
        var reads = new ArrayList<>(finalListActions("list", list));
        copy.ifPresent(endpoint -> reads.addAll(finalListActions("scan", endpoint)));
        return reads;
    }

    private List<Action> finalListActions(String verb, ServiceOperation endpoint) {
        // A copy on the same server is another place.
        var request = endpoint.request();
        var place =
                request.optional("path")
                        .or(() ->
                                request.optional("query")
                                        .or(() -> request.optional("collection"))
                                        .map(_ -> "/copy"));
        var suffix = verb.equals("scan") ? place.orElse("") : "";
        return endpoint.servers().stream()
                .<Action>map(server ->
                        session ->
                                session.call(
                                        verb + " " + ids.client() + " " + server + suffix,
                                        endpoint,
                                        List.of(server),
                                        Map.of(),
                                        response -> ownIds(endpoint, response)))
                .toList();
    }
}
