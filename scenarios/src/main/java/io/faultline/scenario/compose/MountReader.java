package io.faultline.scenario.compose;

import io.faultline.scenario.compose.ComposeService.Mount;
import io.faultline.scenario.format.Place;
import io.faultline.scenario.format.Yaml;
import io.faultline.scenario.format.Yaml.Entry;
import io.faultline.scenario.format.Yaml.Mapping;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Reads the `volumes`, `tmpfs`, `secrets` and `configs` of one service.
///
/// @param project the tree that declares the named volumes, secrets and configs
/// @param onUnsupportedKey receives what Faultline cannot mount as Compose does
record MountReader(Mapping project, Values values, Consumer<UnsupportedKey> onUnsupportedKey) {

    private static final String VOLUMES = "volumes";
    private static final String SOURCE = "source";

    List<Mount> read(Mapping service) {
        var mounts = new ArrayList<Mount>();
        Trees.entries(service, VOLUMES).forEach(it -> readVolume(it).ifPresent(mounts::add));
        for (var item : Trees.find(service, "tmpfs").map(Trees::items).orElse(List.of())) {
            values.text(item)
                    .map(it -> it.split(":", 2)[0])
                    .map(it ->
                            new Mount(Mount.Kind.TMPFS, Optional.empty(), it, false, item.place()))
                    .ifPresent(mounts::add);
        }
        for (var kind : List.of("secrets", "configs")) {
            Trees.entries(service, kind)
                    .forEach(it -> readFileMount(kind, it).ifPresent(mounts::add));
        }
        return List.copyOf(mounts);
    }

    private Optional<Mount> readVolume(Entry entry) {
        var settings = entry.value();
        var source = values.text(settings, SOURCE).filter(it -> !it.isEmpty());
        var type = values.text(settings, "type").orElse("");
        Mount.Kind kind;
        switch (type) {
            case "bind" -> {
                kind = Mount.Kind.BIND;
                if (source.isEmpty()) {
                    values.problems().add(settings.place(), "a bind mount needs a source");
                    return Optional.empty();
                }
                if (source.get().endsWith(".sock")) {
                    reportUnsupported(
                            VOLUMES, entry, "a host cannot reach a socket of your machine", true);
                }
            }
            case "volume" -> {
                kind = Mount.Kind.VOLUME;
                source.flatMap(it -> declaration(VOLUMES, it, settings.place()))
                        .ifPresent(it -> checkVolume(entry, it));
                if (Trees.find(settings, "volume", "subpath").isPresent()) {
                    reportUnsupported(VOLUMES, entry, "a volume has no subpath", true);
                }
                if (values.flag(settings, "volume", "nocopy").orElse(false)) {
                    reportUnsupported(
                            VOLUMES,
                            entry,
                            "despite nocopy, it starts with the image's files",
                            false);
                }
            }
            case "tmpfs" -> {
                kind = Mount.Kind.TMPFS;
                reportUnsupported(VOLUMES, entry, "the files of a tmpfs survive a restart", false);
            }
            default -> {
                reportUnsupported(VOLUMES, entry, "its type must be bind, volume or tmpfs", true);
                return Optional.empty();
            }
        }
        boolean isReadOnly = values.flag(settings, "read_only").orElse(false);
        return Optional.of(new Mount(kind, source, entry.name(), isReadOnly, entry.key().place()));
    }

    private void checkVolume(Entry mount, Yaml declaration) {
        boolean isExternal =
                Trees.find(declaration, "external")
                        .filter(it -> it instanceof Mapping || values.flag(it).orElse(false))
                        .isPresent();
        if (isExternal || Trees.find(declaration, "driver_opts").isPresent()) {
            reportUnsupported(
                    VOLUMES,
                    mount,
                    "a volume with 'external' or 'driver_opts' starts as a new volume",
                    false);
        }
    }

    private Optional<Mount> readFileMount(String kind, Entry entry) {
        var place = entry.key().place();
        var declaration = declaration(kind, values.text(entry.value(), SOURCE).orElse(""), place);
        var file = declaration.flatMap(it -> values.text(it, "file"));
        if (declaration.isPresent() && file.isEmpty()) {
            reportUnsupported(
                    kind, entry, "only %s that have a 'file' are mounted".formatted(kind), true);
        }
        return file.map(_ -> new Mount(Mount.Kind.BIND, file, entry.name(), true, place));
    }

    private Optional<Yaml> declaration(String kind, String name, Place place) {
        var declaration =
                Trees.entries(project, kind).stream()
                        .filter(it -> it.name().equals(name))
                        .map(Entry::value)
                        .findFirst();
        if (declaration.isEmpty()) {
            values.problems()
                    .add(
                            place,
                            "'%s' is not declared; add it to the top-level key '%s'"
                                    .formatted(name, kind));
        }
        return declaration;
    }

    private void reportUnsupported(String kind, Entry mount, String reason, boolean isRefused) {
        onUnsupportedKey.accept(
                new UnsupportedKey(
                        kind + "." + mount.name(), mount.key().place(), reason, isRefused));
    }
}
