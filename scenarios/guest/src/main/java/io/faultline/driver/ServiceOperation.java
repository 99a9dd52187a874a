package io.faultline.driver;

import com.jayway.jsonpath.JsonPath;
import com.jayway.jsonpath.JsonPathException;
import com.jayway.jsonpath.PathNotFoundException;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// One operation that the test client can invoke on the service, such as `write` or `list`: its
/// transport, its request template, and the JSONPath that extracts the result from a response.
record ServiceOperation(
        Transport transport, DriverArguments requestTemplate, ResponseShape responseShape) {

    ServiceOperation(Transport transport, DriverArguments requestTemplate) {
        this(transport, requestTemplate, new ResponseShape());
    }

    /// Whether it replaces a value, so that a service cannot be expected to ignore a repetition.
    boolean overwritesValue() {
        return requestTemplate.optionalText("overwrites").isPresent();
    }

    List<String> servers() {
        return transport.servers(requestTemplate);
    }

    String name() {
        return requestTemplate.requiredText("operation");
    }

    /// Whether the request may be sent again although it may have had an effect.
    boolean isSafeToRetry() {
        return Boolean.parseBoolean(requestTemplate.requiredText("repeatable"));
    }

    Optional<String> topic() {
        return requestTemplate.optionalText("topic");
    }

    boolean hasSelector() {
        return requestTemplate.optionalText("select").isPresent();
    }

    /// Whether each of its attempts is one request that adds an id. Kafka's producer retries
    /// unseen.
    boolean reportsAttempts() {
        return List.of("write", "append").contains(name()) && topic().isEmpty();
    }

    List<String> send(String server, Map<String, String> values)
            throws RequestException, InterruptedException {
        return exchange(server, values).documents();
    }

    Transport.Answer exchange(String server, Map<String, String> values)
            throws RequestException, InterruptedException {
        var parameter = requestTemplate.optionalText("pageParameter");
        return parameter.isPresent()
                ? new Transport.Answer(
                        server, new PageReader(this, parameter.get()).readAllPages(server, values))
                : transport.send(server, requestTemplate, values);
    }

    /// The part of a document that the JSONPath selects. Without one it is the whole document,
    /// which may also be plain text.
    Optional<Object> select(String document) throws RequestException {
        var text = document.strip();
        if (text.isEmpty() || text.equals("null")) {
            return Optional.empty();
        }
        if (!hasSelector() && "[{\"".indexOf(text.charAt(0)) < 0) {
            return Optional.of(List.of(text.split("[\\s,]+")));
        }
        try {
            return Optional.ofNullable(
                    JsonPath.parse(text).read(requestTemplate.optionalText("select").orElse("$")));
        } catch (PathNotFoundException _) {
            return Optional.empty();
        } catch (JsonPathException _) {
            throw RequestException.unreadableResponse(
                    "'%s' must return JSON; got %s"
                            .formatted(name(), RequestException.quoteExcerpt(document)));
        }
    }

    /// All values that are selected in some documents, in order.
    List<String> selectValues(List<String> documents) throws RequestException {
        var values = new ArrayList<String>();
        for (var document : documents) {
            for (var part : splitJsonLines(document)) {
                select(part).stream().flatMap(ServiceOperation::flatten).forEach(values::add);
            }
        }
        return values;
    }

    /// The lines of a document if each is a JSON value by itself, or else the whole document.
    private static List<String> splitJsonLines(String document) {
        var lines = document.lines().map(String::strip).filter(it -> !it.isEmpty()).toList();
        return lines.size() > 1
                        && lines.stream()
                                .allMatch(it ->
                                        List.of("{}", "[]", "\"\"")
                                                .contains(
                                                        it.charAt(0)
                                                                + it.substring(it.length() - 1)))
                ? lines
                : List.of(document);
    }

    /// A client's ids in a response, separated by spaces.
    ///
    /// @param filter picks them from all values
    /// @throws RequestException if it has none, and is unlike the responses during the warm-up
    String extractIds(List<String> response, Function<List<String>, String> filter)
            throws RequestException {
        var own = filter.apply(selectValues(response));
        if (own.isEmpty()
                && requestTemplate.optionalText("path").isPresent()
                && !response.stream().allMatch(responseShape::matches)) {
            throw unreadableResponseError(response);
        }
        return own;
    }

    /// The failure of a read whose response has no id, and is unlike those of the warm-up.
    RequestException unreadableResponseError(List<String> response) {
        if (ErrorBody.isReadError(response.getLast())) {
            return new RequestException(
                    "'%s' got an error in its body, %s"
                            .formatted(name(), RequestException.quoteExcerpt(response.getLast())));
        }
        return RequestException.unreadableResponse(
                "'%s' got %s, which has no id and is unlike the responses during the warm-up"
                        .formatted(name(), RequestException.quoteExcerpt(response.getLast())));
    }

    static Stream<String> flatten(Object value) {
        return value instanceof List<?> list
                ? list.stream().flatMap(ServiceOperation::flatten)
                : Stream.ofNullable(value).map(Object::toString);
    }

    /// Waits for every server, and requires that at least one return an acknowledged id. This tells
    /// a wrong path or selector from lost data.
    void requireIdVisible(String id, Map<String, String> values)
            throws RequestException, InterruptedException {
        boolean isVisible = false;
        List<String> response = List.of();
        for (var server : servers()) {
            response = send(server, values);
            if (selectValues(response).contains(id)) {
                responseShape.learn(response);
                isVisible = true;
            }
        }
        if (!isVisible) {
            throw idNotVisibleError(id, response);
        }
    }

    RequestException idNotVisibleError(String id, List<String> response) {
        return RequestException.rejected(
                "the write of %s was acknowledged, but '%s' does not return it; if no fault explains that, check its request and 'ids'; got %s"
                        .formatted(
                                id,
                                name(),
                                response.isEmpty()
                                        ? "nothing"
                                        : RequestException.quoteExcerpt(response.getLast())));
    }
}
