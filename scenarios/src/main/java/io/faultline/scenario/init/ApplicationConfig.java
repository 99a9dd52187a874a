package io.faultline.scenario.init;

import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The default profile of a project's `application.properties` and `application.yml`. Keys are in
/// lower case without dashes, as in Spring's relaxed binding.
final class ApplicationConfig {

    /// In ascending precedence.
    private static final List<String> FILES =
            List.of("application.yaml", "application.yml", "application.properties");

    private static final int MAX_DEPTH = 20;

    private final SortedMap<String, Property> properties = new TreeMap<>();

    /// @param name as it is written
    private record Property(String name, String value) {}

    /// @param outputs the directories with the project's resources
    /// @throws IllegalArgumentException if a file is invalid
    ApplicationConfig(List<Path> outputs) throws IOException {
        for (var directory : List.of("", "config")) {
            for (var output : outputs) {
                for (var name : FILES) {
                    read(output.resolve(directory).resolve(name));
                }
            }
        }
    }

    private void read(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return;
        }
        try (var in = Files.newInputStream(file)) {
            for (var document : documents(file, in)) {
                var flat = new TreeMap<String, Property>();
                flatten("", document, flat, 0);
                if (flat.keySet().stream().noneMatch(ApplicationConfig::selectsProfile)) {
                    properties.putAll(flat);
                }
            }
        } catch (YamlEngineException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the project's %s is invalid: %s"
                            .formatted(file.getFileName(), e.getMessage().strip()),
                    e);
        }
    }

    private static Iterable<Object> documents(Path file, InputStream in) throws IOException {
        if (!file.toString().endsWith(".properties")) {
            return new Load(LoadSettings.builder().setLabel("" + file.getFileName()).build())
                    .loadAllFromInputStream(in);
        }
        var document = new Properties();
        document.load(in);
        return List.of(document);
    }

    private static boolean selectsProfile(String key) {
        return key.startsWith("spring.config.activate.") || key.equals("spring.profiles");
    }

    private static void flatten(String name, Object value, Map<String, Property> into, int depth) {
        if (value instanceof Map<?, ?> map && depth < MAX_DEPTH) {
            map.forEach((key, below) ->
                    flatten(name.isEmpty() ? "" + key : name + "." + key, below, into, depth + 1));
        } else if (value instanceof Collection<?> list) {
            var joined = list.stream().map(String::valueOf).collect(Collectors.joining(","));
            into.put(key(name), new Property(name, joined));
        } else if (value != null) {
            into.put(key(name), new Property(name, value.toString()));
        }
    }

    private static String key(String name) {
        return name.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
    }

    List<String> keys() {
        return List.copyOf(properties.keySet());
    }

    /// The environment variable that overrides a property.
    String variable(String name) {
        return Optional.ofNullable(properties.get(key(name)))
                .map(Property::name)
                .orElse(name)
                .toUpperCase(Locale.ROOT)
                .replace('.', '_')
                .replace('-', '_');
    }

    /// A value with its placeholders resolved; empty if it is not set or needs the environment.
    Optional<String> get(String name) {
        var missing = new ArrayList<String>();
        return Optional.ofNullable(properties.get(key(name)))
                .map(property -> resolve(property.value(), missing, 0))
                .filter(_ -> missing.isEmpty());
    }

    /// The environment variables without a default that the configuration needs.
    ///
    /// @param overridden the variables that replace properties
    SortedSet<String> required(Collection<String> overridden) {
        var missing = new TreeSet<String>();
        properties.forEach((key, property) -> {
            if (!overridden.contains(variable(key))) {
                resolve(property.value(), missing, 0);
            }
        });
        missing.removeIf(name -> !name.equals(name.toUpperCase(Locale.ROOT)));
        return missing;
    }

    /// Replaces each `${name}` and `${name:default}`, which may be nested.
    private String resolve(String text, Collection<String> missing, int depth) {
        int start = text.indexOf("${");
        int end = start < 0 ? -1 : closingBrace(text, start);
        if (end < 0 || depth > MAX_DEPTH) {
            return text;
        }
        var parts = text.substring(start + 2, end).split(":", 2);
        var value =
                Optional.ofNullable(properties.get(key(parts[0])))
                        .map(Property::value)
                        .or(() -> Optional.of(parts).filter(it -> it.length > 1).map(it -> it[1]));
        if (value.isEmpty()) {
            missing.add(parts[0]);
        }
        return text.substring(0, start)
                + resolve(value.orElse(""), missing, depth + 1)
                + resolve(text.substring(end + 1), missing, depth);
    }

    private static int closingBrace(String text, int start) {
        int open = 0;
        for (int i = start + 1; i < text.length(); i++) {
            if (text.charAt(i) == '{') {
                open++;
            } else if (text.charAt(i) == '}' && --open == 0) {
                return i;
            }
        }
        return -1;
    }
}
