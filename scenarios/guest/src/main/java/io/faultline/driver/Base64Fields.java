package io.faultline.driver;

import com.jayway.jsonpath.JsonPath;
import com.jayway.jsonpath.JsonPathException;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/// Encodes and decodes the named JSON fields as Base64 in the HTTP test client's requests and
/// responses, as gRPC gateways such as etcd's require.
record Base64Fields(List<String> fieldNames) {

    String encode(String json) {
        return convertFields(
                json,
                it -> Base64.getEncoder().encodeToString(it.getBytes(StandardCharsets.UTF_8)));
    }

    /// Returns a body that is not a JSON object unchanged.
    String decode(String body) throws RequestException {
        try {
            return body.stripLeading().startsWith("{")
                    ? convertFields(
                            body,
                            it ->
                                    new String(
                                            Base64.getDecoder().decode(it), StandardCharsets.UTF_8))
                    : body;
        } catch (IllegalArgumentException | JsonPathException _) {
            throw RequestException.unreadableResponse(
                    "the fields %s of a response must be Base64; got %s"
                            .formatted(fieldNames, RequestException.quoteExcerpt(body)));
        }
    }

    private String convertFields(String json, UnaryOperator<String> conversion) {
        if (fieldNames.isEmpty()) {
            return json;
        }
        var document = JsonPath.parse(json);
        convertFieldsInPlace(document.json(), conversion);
        return document.jsonString();
    }

    @SuppressWarnings("unchecked") // The keys of a JSON object are strings.
    private void convertFieldsInPlace(Object node, UnaryOperator<String> conversion) {
        if (node instanceof List<?> elements) {
            elements.forEach(it -> convertFieldsInPlace(it, conversion));
        } else if (node instanceof Map<?, ?> fields) {
            for (var field : ((Map<String, Object>) fields).entrySet()) {
                if (fieldNames.contains(field.getKey())
                        && (field.getValue() instanceof String
                                || field.getValue() instanceof Number)) {
                    field.setValue(conversion.apply(field.getValue().toString()));
                } else {
                    convertFieldsInPlace(field.getValue(), conversion);
                }
            }
        }
    }
}
