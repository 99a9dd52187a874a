package io.faultline.scenario.format;

import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A YAML syntax tree node with its exact position in the source text, which [YamlEditor] uses to
/// edit files in place. Unlike in the parser library's tree, an alias is a separate node with its
/// own position.
///
/// @param first the parser event that opens the node
/// @param lastEvent its last event with any text: comments after a block are not part of the block
/// @param children the items of a list, or the alternating keys and values of a mapping
/// @param aliasTarget the anchored node, if this is an alias
record TextNode(
        NodeEvent first, Event lastEvent, List<TextNode> children, Optional<TextNode> aliasTarget) {

    private static final Place UNKNOWN_PLACE = Place.whole("");

    /// The root of a valid document.
    static TextNode of(String text) {
        var settings = LoadSettings.builder().setCodePointLimit(Integer.MAX_VALUE).build();
        var events = new Parse(settings).parseString(text).iterator();
        var event = events.next();
        while (!(event instanceof NodeEvent)) {
            event = events.next();
        }
        return read((NodeEvent) event, events, new HashMap<>());
    }

    private static TextNode read(
            NodeEvent first, Iterator<Event> events, Map<Anchor, TextNode> anchors) {
        if (first instanceof AliasEvent alias) {
            return new TextNode(
                    first, first, List.of(), Optional.of(anchors.get(alias.getAlias())));
        }
        var children = new ArrayList<TextNode>();
        Event last = first;
        if (first instanceof CollectionStartEvent collection) {
            last = events.next();
            while (!(last instanceof CollectionEndEvent)) {
                children.add(read((NodeEvent) last, events, anchors));
                last = events.next();
            }
            last = collection.isFlow() ? last : children.getLast().lastEvent;
        }
        var node = new TextNode(first, last, children, Optional.empty());
        first.getAnchor().ifPresent(anchor -> anchors.put(anchor, node));
        return node;
    }

    /// The value of a key, or the item with an index such as `[0]`.
    Optional<TextNode> child(String step) {
        if (first instanceof MappingStartEvent) {
            return keyIndices()
                    .filter(i -> children.get(i).text().equals(step))
                    .mapToObj(i -> children.get(i + 1))
                    .findFirst();
        }
        return step.startsWith("[") && !children.isEmpty()
                ? Optional.of(children.get(Integer.parseInt(step.substring(1, step.length() - 1))))
                : Optional.empty();
    }

    private IntStream keyIndices() {
        return IntStream.range(0, children.size() / 2).map(i -> 2 * i);
    }

    /// The aliases within this node that refer to the given node.
    Stream<TextNode> aliasesOf(TextNode anchored) {
        return aliasTarget.filter(it -> it.first.equals(anchored.first)).isPresent()
                ? Stream.of(this)
                : children.stream().flatMap(child -> child.aliasesOf(anchored));
    }

    boolean isScalar() {
        return first instanceof ScalarEvent;
    }

    boolean isFlowStyle() {
        return first instanceof CollectionStartEvent collection && collection.isFlow();
    }

    boolean isDoubleQuoted() {
        return first instanceof ScalarEvent scalar
                && scalar.getScalarStyle() == ScalarStyle.DOUBLE_QUOTED;
    }

    /// The text of a scalar, or of an alias of one.
    String text() {
        return ((ScalarEvent) aliasTarget.orElse(this).first).getValue();
    }

    /// Its value, with all aliases resolved.
    Yaml value() {
        return switch (first) {
            case AliasEvent _ -> aliasTarget.orElseThrow().value();
            case ScalarEvent scalar ->
                    new Yaml.Scalar(
                            UNKNOWN_PLACE,
                            text(),
                            scalar.getImplicit().canOmitTagInPlainScalar()
                                    ? YamlReader.typeOf(text())
                                    : Yaml.Type.TEXT);
            case MappingStartEvent _ ->
                    new Yaml.Mapping(UNKNOWN_PLACE, keyIndices().mapToObj(this::entryAt).toList());
            default ->
                    new Yaml.Sequence(
                            UNKNOWN_PLACE, children.stream().map(TextNode::value).toList());
        };
    }

    private Yaml.Entry entryAt(int key) {
        return new Yaml.Entry(
                (Yaml.Scalar) children.get(key).value(), children.get(key + 1).value());
    }
}
