package io.faultline.scenario.preset.config;

import io.faultline.scenario.format.Place;
import io.faultline.scenario.format.Yaml;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

import java.util.ArrayList;
import java.util.List;

/// Parses JSON configuration files into flat entries. Accepts the comments, trailing commas and
/// unquoted keys that .NET and JavaScript allow.
final class JsonConfig {
    private static final JsonFactory FACTORY =
            JsonFactory.builder()
                    .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
                    .enable(JsonReadFeature.ALLOW_YAML_COMMENTS)
                    .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
                    .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES)
                    .enable(JsonReadFeature.ALLOW_UNQUOTED_PROPERTY_NAMES)
                    .build();

    private JsonConfig() {}

    static List<ConfigEntry> read(ConfigFile file) {
        var entries = new ArrayList<ConfigEntry>();
        try (var parser = FACTORY.createParser(ObjectReadContext.empty(), file.text())) {
            for (int count = 0; parser.nextToken() != null; count++) {
                entries.addAll(
                        TreeConfig.entries(file, readTree(file, parser), String.valueOf(count)));
            }
        } catch (JacksonException e) {
            var reason = e.getOriginalMessage();
            int source = reason.indexOf(" (start marker");
            throw new ConfigException(
                    placeAt(file, e.getLocation()),
                    "not valid JSON: " + (source < 0 ? reason : reason.substring(0, source)),
                    e);
        }
        return entries;
    }

    private static Yaml readTree(ConfigFile file, JsonParser parser) {
        var place = placeAt(file, parser.currentTokenLocation());
        switch (parser.currentToken()) {
            case START_OBJECT -> {
                var entries = new ArrayList<Yaml.Entry>();
                while (parser.nextToken() != JsonToken.END_OBJECT) {
                    var key = new Yaml.Scalar(place, parser.currentName(), Yaml.Type.TEXT);
                    parser.nextToken();
                    entries.add(new Yaml.Entry(key, readTree(file, parser)));
                }
                return new Yaml.Mapping(place, entries);
            }
            case START_ARRAY -> {
                var items = new ArrayList<Yaml>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    items.add(readTree(file, parser));
                }
                return new Yaml.Sequence(place, items);
            }
            default -> {
                boolean isNull = parser.hasToken(JsonToken.VALUE_NULL);
                return new Yaml.Scalar(
                        place, parser.getString(), isNull ? Yaml.Type.NULL : Yaml.Type.TEXT);
            }
        }
    }

    private static Place placeAt(ConfigFile file, TokenStreamLocation location) {
        return location == null
                ? file.place(0)
                : file.place(location.getLineNr(), location.getColumnNr());
    }
}
