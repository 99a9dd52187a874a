package io.faultline.scenario.client;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

import java.util.Set;

/// Recognises the errors that JSON-RPC, GraphQL and similar APIs send with status 200.
public final class ErrorResponses {
    private static final JsonFactory JSON = new JsonFactory();
    private static final Set<String> ERROR_MEMBERS = Set.of("error", "errors");
    private static final Set<String> SUCCESS_MEMBERS = Set.of("ok", "result", "success");

    private ErrorResponses() {}

    /// @param body the beginning of a response's body
    public static boolean reportsError(byte[] body) {
        try (var parser = JSON.createParser(ObjectReadContext.empty(), body)) {
            boolean isObject = parser.nextToken() == JsonToken.START_OBJECT;
            while (isObject && parser.nextToken() == JsonToken.PROPERTY_NAME) {
                var name = parser.currentName();
                var value = parser.nextToken();
                if (SUCCESS_MEMBERS.contains(name) && value == JsonToken.VALUE_FALSE
                        || ERROR_MEMBERS.contains(name) && hasContent(parser)) {
                    return true;
                }
                parser.skipChildren();
            }
        } catch (JacksonException _) {
            // It is no JSON, or it was cut before any error.
        }
        return false;
    }

    private static boolean hasContent(JsonParser parser) {
        return switch (parser.currentToken()) {
            case START_OBJECT, START_ARRAY -> !parser.nextToken().isStructEnd();
            case VALUE_NULL, VALUE_FALSE -> false;
            default -> !Set.of("", "0").contains(parser.getString());
        };
    }
}
