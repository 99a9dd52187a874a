package io.faultline.scenario.preset.config;

import io.faultline.scenario.format.Yaml;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.Yaml.Scalar;
import io.faultline.scenario.format.Yaml.Sequence;

import java.util.ArrayList;
import java.util.List;

/// Flattens a parsed YAML or JSON document into configuration entries with dotted keys. Also
/// extracts settings from the command lines, environments and name/value lists that Kubernetes
/// manifests and Compose files use.
final class TreeConfig {
    private final ConfigFile file;
    private final List<ConfigEntry> entries = new ArrayList<>();

    private TreeConfig(ConfigFile file) {
        this.file = file;
    }

    static List<ConfigEntry> entries(ConfigFile file, Yaml document, String scope) {
        var tree = new TreeConfig(file);
        tree.addNode("", scope, document);
        return tree.entries;
    }

    private void addNode(String path, String scope, Yaml node) {
        switch (node) {
            case Scalar(var place, var text, var type) -> {
                entries.add(
                        new ConfigEntry(path, type == Yaml.Type.NULL ? "" : text, scope, place));
                entries.addAll(ShellConfig.extractFromValue(file, entries.getLast()));
            }
            case Mapping(_, var children) ->
                    children.forEach(child ->
                            // MongoDB's extended JSON wraps a number in an object.
                            addNode(
                                    child.name().startsWith("$number")
                                            ? path
                                            : ConfigEntry.joinPath(path, child.name()),
                                    scope,
                                    child.value()));
            case Sequence(_, var items) -> addItems(path, scope, items);
        }
    }

    private void addItems(String path, String scope, List<Yaml> items) {
        var words = new ArrayList<ShellConfig.Word>();
        for (int i = 0; i < items.size(); i++) {
            if (items.get(i) instanceof Scalar(var place, var text, _)) {
                entries.add(new ConfigEntry(path, text, scope + "/" + i, place));
                words.add(new ShellConfig.Word(text, place));
            } else {
                addItem(path, scope + "/" + i, items.get(i));
            }
        }
        entries.addAll(ShellConfig.extractFromArguments(file, path, scope, words));
    }

    /// An item with a `name` and a `value` is one setting. An item with a `key`, such as a
    /// Kubernetes toleration, gets that key appended to its path.
    private void addItem(String path, String scope, Yaml item) {
        var name = item.textAt("name");
        var value = item.find("value");
        if (name.isPresent() && value.isPresent()) {
            addNode(ConfigEntry.joinPath(path, name.get()), scope, value.get());
        } else {
            addNode(
                    item.textAt("key")
                            .or(() -> name)
                            .map(key -> ConfigEntry.joinPath(path, key))
                            .orElse(path),
                    scope,
                    item);
        }
    }
}
