package io.faultline.scenario.preset.config;

import io.faultline.scenario.format.Place;
import io.faultline.scenario.format.Yaml;

import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.CoreSchema;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Parses the YAML configuration files of real systems into flat entries. More lenient than the
/// scenario parser: accepts multiple documents, merge keys, tags and duplicate keys.
final class YamlConfig {
    private static final int MAX_VALUES = 1_000_000;

    private final ConfigFile file;
    private int valueCount;

    private YamlConfig(ConfigFile file) {
        this.file = file;
    }

    static List<ConfigEntry> read(ConfigFile file) {
        var entries = new ArrayList<>(new YamlConfig(file).readDocuments());
        for (var entry : List.copyOf(entries)) {
            if (entry.key().equals("hazelcast.import")) {
                entries.addAll(
                        read(file.loadIncluded(XmlConfig.fileName(entry.value()), entry.place())));
            }
        }
        return entries;
    }

    private List<ConfigEntry> readDocuments() {
        var settings =
                LoadSettings.builder()
                        .setSchema(new CoreSchema())
                        .setAllowDuplicateKeys(true)
                        .setMaxAliasesForCollections(MAX_VALUES)
                        .setCodePointLimit(Integer.MAX_VALUE)
                        .build();
        var entries = new ArrayList<ConfigEntry>();
        int count = 0;
        try {
            for (var document : new Compose(settings).composeAllFromString(file.text())) {
                var tree = toYamlTree(document, 0);
                if (tree instanceof Yaml.Scalar(var place, _, var type) && type != Yaml.Type.NULL) {
                    throw new ConfigException(
                            place, "expected YAML with 'key: value', but found only text");
                } else if (!(tree instanceof Yaml.Scalar)) {
                    entries.addAll(TreeConfig.entries(file, tree, String.valueOf(count++)));
                }
            }
        } catch (MarkedYamlEngineException e) {
            throw new ConfigException(
                    placeAt(e.getProblemMark(), 0), "not valid YAML: " + e.getProblem(), e);
        } catch (YamlEngineException e) {
            throw new ConfigException(file.place(0), "not valid YAML: " + e.getMessage(), e);
        } catch (StackOverflowError e) {
            throw new ConfigException(file.place(0), "nested too deeply", e);
        }
        return entries;
    }

    private Yaml toYamlTree(Node node, int depth) {
        var place = placeAt(node.getStartMark(), 0);
        ConfigFile.checkNestingDepth(depth, place);
        if (++valueCount > MAX_VALUES) {
            throw new ConfigException(
                    file.place(0), "too large: over a million values with aliases expanded");
        }
        return switch (node) {
            case MappingNode mapping -> {
                var entries = new ArrayList<Yaml.Entry>();
                for (var tuple : mapping.getValue()) {
                    if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
                        throw new ConfigException(
                                place,
                                "a key is a list or a mapping; if this is a template, render it"
                                        + " first");
                    }
                    entries.add(
                            new Yaml.Entry(
                                    toScalar(key), toYamlTree(tuple.getValueNode(), depth + 1)));
                }
                yield new Yaml.Mapping(place, entries);
            }
            case SequenceNode list ->
                    new Yaml.Sequence(
                            place,
                            list.getValue().stream()
                                    .map(item -> toYamlTree(item, depth + 1))
                                    .toList());
            default -> toScalar((ScalarNode) node);
        };
    }

    /// The text of a block scalar begins on the line after its indicator.
    private Yaml.Scalar toScalar(ScalarNode node) {
        return new Yaml.Scalar(
                placeAt(node.getStartMark(), node.getScalarStyle() == ScalarStyle.LITERAL ? 1 : 0),
                node.getValue(),
                node.getTag().equals(Tag.NULL) ? Yaml.Type.NULL : Yaml.Type.TEXT);
    }

    private Place placeAt(Optional<Mark> mark, int linesBelow) {
        return mark.map(it -> file.place(it.getLine() + 1 + linesBelow, it.getColumn() + 1))
                .orElseGet(() -> file.place(0));
    }
}
