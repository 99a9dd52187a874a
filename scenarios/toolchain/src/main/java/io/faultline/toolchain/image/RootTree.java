package io.faultline.toolchain.image;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// The root file system of an image in memory, while its layers are applied. No path here is ever a
/// real one, so links cannot lead out of the image.
final class RootTree {

    private static final String WHITEOUT_PREFIX = ".wh.";
    private static final String OPAQUE_WHITEOUT = ".wh..wh..opq";
    private static final int MAX_SYMLINK_HOPS = 40;
    private static final ImageEntry IMPLICIT_DIRECTORY =
            new ImageEntry("", ImageEntry.Type.DIRECTORY, Integer.parseInt("755", 8), 0, 0, 0, "");

    private final ImageLimits limits;
    private final Node root = new Node(null, IMPLICIT_DIRECTORY);
    private int currentLayer;
    private int entryCount;
    private long nameCharacterCount;

    private static final class Node {
        private final Node parent;
        private final Map<String, Node> children = new HashMap<>();
        private ImageEntry entry;

        /// A device or a FIFO, which hides what a lower layer has at its path.
        private boolean isOmitted;

        /// The last layer that wrote this node or a descendant.
        private int lastWrittenLayer;

        Node(Node parent, ImageEntry entry) {
            this.parent = parent;
            this.entry = entry;
        }

        boolean hasType(ImageEntry.Type type) {
            return entry.type() == type;
        }
    }

    RootTree(ImageLimits limits) {
        this.limits = limits;
    }

    void startLayer() {
        currentLayer++;
    }

    /// Applies the entry if it is a whiteout, which affects only lower layers.
    boolean applyWhiteout(List<String> path) {
        if (path.isEmpty() || !path.getLast().startsWith(WHITEOUT_PREFIX)) {
            return false;
        }
        countEntry(0);
        var name = path.getLast();
        resolveParentDirectory(path, name.equals(OPAQUE_WHITEOUT))
                .ifPresent(directory -> {
                    var hidden =
                            name.equals(OPAQUE_WHITEOUT)
                                    ? List.copyOf(directory.children.keySet())
                                    : List.of(name.substring(WHITEOUT_PREFIX.length()));
                    hidden.forEach(it ->
                            directory.children.computeIfPresent(
                                    it, (_, node) -> removeLowerLayerEntries(node) ? null : node));
                });
        return true;
    }

    /// Removes the descendants that come from lower layers, and tells whether the node does itself.
    private boolean removeLowerLayerEntries(Node node) {
        if (node.lastWrittenLayer < currentLayer) {
            return true;
        }
        for (var children = node.children.values().iterator(); children.hasNext(); ) {
            if (removeLowerLayerEntries(children.next())) {
                children.remove();
            }
        }
        return false;
    }

    /// Replaces what is at the path, except that a directory keeps the children of a directory.
    void add(List<String> path, ImageEntry entry, boolean isOmitted) {
        if (path.isEmpty()) {
            if (entry.type() != ImageEntry.Type.DIRECTORY) {
                throw ImageException.damaged(
                        "layer %s replaces the root directory with a file", currentLayer);
            }
            countEntry(0);
            return;
        }
        putChild(resolveParentDirectory(path, true).orElseThrow(), path.getLast(), entry)
                        .isOmitted =
                isOmitted;
    }

    void addHardLink(List<String> path, List<String> target) {
        var linked =
                Optional.of(target)
                        .filter(it -> !it.isEmpty())
                        .flatMap(it -> resolveParentDirectory(it, false))
                        .map(it -> it.children.get(target.getLast()))
                        .filter(it -> !it.hasType(ImageEntry.Type.DIRECTORY))
                        .orElseThrow(() ->
                                ImageException.damaged(
                                        "layer %s links '%s' to '%s', which is not a file of the"
                                                + " image",
                                        currentLayer, formatPath(path), formatPath(target)));
        add(path, linked.entry, linked.isOmitted);
    }

    private Node putChild(Node directory, String name, ImageEntry entry) {
        var placed = entry.withPath(directory.entry.path() + "/" + name);
        if (Math.max(placed.path().length(), placed.target().length())
                > ImageLimits.MAX_PATH_LENGTH) {
            throw ImageLimits.exceededError(
                    "a path in layer " + currentLayer, ImageLimits.MAX_PATH_LENGTH + " characters");
        }
        countEntry(placed.path().length() + placed.target().length());
        var node = directory.children.get(name);
        if (node != null
                && node.hasType(ImageEntry.Type.DIRECTORY)
                && entry.type() == ImageEntry.Type.DIRECTORY) {
            node.entry = placed;
        } else {
            node = new Node(directory, placed);
            directory.children.put(name, node);
        }
        for (var written = node;
                written != null && written.lastWrittenLayer < currentLayer;
                written = written.parent) {
            written.lastWrittenLayer = currentLayer;
        }
        return node;
    }

    /// Finds the directory of a path as a process would whose root is the image's.
    private Optional<Node> resolveParentDirectory(List<String> path, boolean creates) {
        var remaining = new ArrayDeque<>(path.subList(0, path.size() - 1));
        var directory = root;
        int links = 0;
        while (!remaining.isEmpty()) {
            var name = remaining.removeFirst();
            var child =
                    switch (name) {
                        case "", "." -> directory;
                        case ".." -> Objects.requireNonNullElse(directory.parent, root);
                        default -> directory.children.get(name);
                    };
            if (child != null && child.hasType(ImageEntry.Type.DIRECTORY)) {
                directory = child;
            } else if (child != null && child.hasType(ImageEntry.Type.SYMLINK)) {
                if (++links > MAX_SYMLINK_HOPS) {
                    throw ImageException.damaged(
                            "layer %s has '%s' behind a loop of symbolic links",
                            currentLayer, formatPath(path));
                }
                List.of(child.entry.target().split("/")).reversed().forEach(remaining::addFirst);
                directory = child.entry.target().startsWith("/") ? root : directory;
            } else if (!creates) {
                return Optional.empty();
            } else if (child == null || child.lastWrittenLayer < currentLayer) {
                directory = putChild(directory, name, IMPLICIT_DIRECTORY);
            } else {
                throw ImageException.damaged(
                        "layer %s has '%s' below the file '%s'",
                        currentLayer, formatPath(path), child.entry.path());
            }
        }
        return Optional.of(directory);
    }

    private void countEntry(int nameLength) {
        nameCharacterCount += nameLength;
        if (++entryCount > limits.maxEntries()) {
            throw ImageLimits.exceededError("the number of files", "" + limits.maxEntries());
        }
        if (nameCharacterCount > ImageLimits.MAX_TOTAL_NAME_CHARACTERS) {
            throw ImageLimits.exceededError(
                    "the length of all paths",
                    ImageLimits.formatSize(ImageLimits.MAX_TOTAL_NAME_CHARACTERS));
        }
    }

    private static String formatPath(List<String> path) {
        return "/" + String.join("/", path);
    }

    /// All entries, sorted by path.
    List<ImageEntry> entries() {
        var entries = new ArrayList<ImageEntry>();
        var directories = new ArrayDeque<>(List.of(root));
        while (!directories.isEmpty()) {
            directories
                    .remove()
                    .children
                    .forEach((name, node) -> {
                        // AUFS keeps the targets of hard links in a directory with this prefix.
                        if (!node.isOmitted && !name.startsWith(WHITEOUT_PREFIX)) {
                            entries.add(node.entry);
                            directories.add(node);
                        }
                    });
        }
        entries.sort(Comparator.comparing(ImageEntry::path));
        return entries;
    }
}
