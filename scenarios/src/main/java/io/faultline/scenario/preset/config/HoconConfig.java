package io.faultline.scenario.preset.config;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigSyntax;
import com.typesafe.config.ConfigValue;

import io.faultline.scenario.format.Place;

import java.io.File;
import java.net.URL;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;

/// Parses HOCON configuration files into flat entries, using Typesafe Config. The result depends on
/// the files alone: the environment, system properties, the class path and URLs are not consulted.
final class HoconConfig {
    private static final List<String> EXTENSIONS = List.of(".conf", ".json", ".properties");

    private final Map<String, ConfigFile> files = new LinkedHashMap<>();
    private final List<ConfigEntry> entries = new ArrayList<>();
    private final ConfigFile main;

    private HoconConfig(ConfigFile main) {
        this.main = main;
    }

    static List<ConfigEntry> read(ConfigFile file) {
        var reader = new HoconConfig(file);
        try {
            var options = ConfigResolveOptions.noSystem().setAllowUnresolved(true);
            reader.flattenValue("", reader.parse(file).toConfig().resolve(options).root());
        } catch (com.typesafe.config.ConfigException e) {
            var origin = e.origin();
            var reason =
                    origin == null
                            ? e.getMessage()
                            : e.getMessage().replace(origin.description() + ": ", "");
            throw new ConfigException(
                    origin == null ? file.place(0) : reader.place(origin),
                    "not valid HOCON: " + reason,
                    e);
        } catch (StackOverflowError e) {
            throw new ConfigException(file.place(0), "nested too deeply", e);
        }
        return reader.entries;
    }

    private ConfigObject parse(ConfigFile file) {
        files.put(file.name(), file);
        var options =
                ConfigParseOptions.defaults()
                        .setOriginDescription(file.name())
                        .setSyntax(
                                file.extension().equals("properties")
                                        ? ConfigSyntax.PROPERTIES
                                        : ConfigSyntax.CONF)
                        .setIncluder(new Includer(file));
        return ConfigFactory.parseString(file.text(), options).root();
    }

    /// Flattens a value into entries. An unresolved substitution is kept as written.
    private void flattenValue(String path, ConfigValue value) {
        String text;
        try {
            if (value instanceof ConfigObject object) {
                for (var key : new TreeSet<>(object.keySet())) {
                    flattenValue(ConfigEntry.joinPath(path, key), object.get(key));
                }
                return;
            }
            text = Objects.toString(value.unwrapped(), "");
        } catch (com.typesafe.config.ConfigException.NotResolved _) {
            text = value.render(ConfigRenderOptions.concise());
        }
        entries.add(new ConfigEntry(path, text, place(value.origin())));
    }

    private Place place(ConfigOrigin origin) {
        return files.getOrDefault(origin.withLineNumber(-1).description(), main)
                .place(origin.lineNumber());
    }

    /// Resolves file and class path includes relative to the including file, and rejects URLs.
    private final class Includer
            implements ConfigIncluder,
                    ConfigIncluderFile,
                    ConfigIncluderClasspath,
                    ConfigIncluderURL {
        private final ConfigFile file;

        Includer(ConfigFile file) {
            this.file = file;
        }

        @Override
        public ConfigIncluder withFallback(ConfigIncluder fallback) {
            return this;
        }

        @Override
        public ConfigObject include(ConfigIncludeContext context, String name) {
            var place = file.place(0);
            var names =
                    EXTENSIONS.stream().anyMatch(name::endsWith)
                            ? List.of(name)
                            : EXTENSIONS.stream().map(extension -> name + extension).toList();
            var found = names.stream().filter(it -> file.canInclude(it, place)).toList();
            if (found.isEmpty() && !context.parseOptions().getAllowMissing()) {
                throw new ConfigException(
                        place,
                        "the required include '"
                                + name
                                + "' must be in the same directory as this file");
            } else if (found.isEmpty()) {
                file.noteSkipped(place, name + " (no such file)");
            }
            return found.stream()
                    .map(it -> parse(file.loadIncluded(it, place)))
                    .reduce(ConfigObject::withFallback)
                    .orElseGet(() -> ConfigFactory.empty().root());
        }

        @Override
        public ConfigObject includeFile(ConfigIncludeContext context, File name) {
            return include(context, name.getPath());
        }

        @Override
        public ConfigObject includeResources(ConfigIncludeContext context, String name) {
            return include(context, name.startsWith("/") ? name.substring(1) : name);
        }

        @Override
        public ConfigObject includeURL(ConfigIncludeContext context, URL url) {
            throw new ConfigException(
                    file.place(0),
                    "includes " + url + ", and URLs are not read; include a copy as a file");
        }
    }
}
