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
    private final Optional<ServiceIds> assigned;

    private Map<String, String> first = Map.of();

    /// Whether the response to a look-up contained the id during the warm-up.
    private boolean repeatsId;

    SetMix(UniqueIds ids, Map<String, ServiceOperation> endpoints) {
        this.ids = ids;
        write = endpoints.get("write");
        list = endpoints.get("list");
        read = Optional.ofNullable(endpoints.get("read"));
        copy = Optional.ofNullable(endpoints.get("copy"));
        assigned = write.request().optional("save.id").map(ServiceIds::new);
    }

    @Override
    public void prepare(ClientSession session) throws RequestException, InterruptedException {
        if (first.isEmpty()) {
            first = add(session);
        }
        try {
            list.requireVisible(first.get(ID), first);
        } catch (RequestException e) {
            if (e.reason() == RequestException.Cause.REJECTED) {
                new GuestReport.WriteDeferred().send();
            }
            throw e;
        }
        if (copy.isPresent()) {
            copy.get().requireVisible(first.get(ID), first);
        }
        if (assigned.isPresent()) {
            prepare(assigned.get());
        } else if (read.isPresent()) {
            prepare(read.get());
        }
    }

    private void prepare(ServiceIds service) throws RequestException, InterruptedException {
        if (read.isPresent()) {
            read.get().requireVisible(first.get(ID), first);
        }
        var earlier = new ArrayList<String>();
        for (var place : Stream.concat(Stream.of(list), copy.stream()).toList()) {
            for (var server : place.servers()) {
                earlier.addAll(place.values(place.send(server, Map.of())));
            }
        }
        earlier.removeIf(first.get(ID)::equals);
        service.exclude(earlier);
    }

    /// The client's ids in a response, separated by spaces.
    private String own(ServiceOperation endpoint, List<String> response) throws RequestException {
        return endpoint.ids(response, assigned.isPresent() ? assigned.get().filter() : ids::own);
    }

    private void prepare(ServiceOperation lookup) throws RequestException, InterruptedException {
        var unused = ids.next(ids.anyKey());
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
            response = lookup.send(server, first);
            lookup.shape().learn(response);
            repeatsId |= ids.in(response).contains(first.get(ID));
            isVisible |= isFound(first, response);
        }
        if (!isVisible) {
            throw lookup.invisible(first.get(ID), response);
        }
    }

    private boolean isFound(Map<String, String> values, List<String> response)
            throws RequestException {
        var lookup = read.orElseThrow();
        var id = values.get(ID);
        if (lookup.hasSelector() || assigned.isPresent()) {
            return List.of(own(lookup, response).split(" ")).contains(id);
        }

        var found = ids.in(response);
        if (found.isEmpty()
                && response.stream()
                        .anyMatch(it ->
                                repeatsId
                                        ? !lookup.shape().fits(it)
                                        : lookup.shape().isUnexpectedMarkup(it)
                                                || ErrorBody.isErrorOfRead(it)
                                                        && !lookup.shape().fits(it))) {
            throw lookup.unreadable(response);
        }
        return repeatsId ? found.contains(id) : !response.isEmpty();
    }

    private Map<String, String> add(ClientSession session)
            throws RequestException, InterruptedException {
        var values = ids.next(ids.anyKey());
        var what = "add " + ids.client() + " " + values.get(ID);
        if (assigned.isEmpty()) {
            session.call(what, write, values, Decoder.NO_RESULT);
            return values;
        }
        return Map.of(
                KEY,
                values.get(KEY),
                ID,
                session.call(what, write, values, assigned.get()::assigned));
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
        var reads = new ArrayList<>(listings("list", list));
        copy.ifPresent(endpoint -> reads.addAll(listings("scan", endpoint)));
        return reads;
    }

    private List<Action> listings(String verb, ServiceOperation endpoint) {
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
                                        response -> own(endpoint, response)))
                .toList();
    }
}
