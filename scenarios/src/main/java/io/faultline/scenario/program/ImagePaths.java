package io.faultline.scenario.program;

import io.faultline.scenario.format.Place;
import io.faultline.scenario.format.Yaml;
import io.faultline.scenario.format.Yaml.Mapping;
import io.faultline.scenario.format.Yaml.Scalar;
import io.faultline.scenario.format.Yaml.Sequence;
import io.faultline.toolchain.image.ImageStore;

import java.util.List;
import java.util.function.BiFunction;

/// Rewrites the real paths in the settings of a container: its archive, its lock file and the
/// sources of its bind mounts.
///
/// @param pathRewriter takes a path, and the place at which it is written
public record ImagePaths(BiFunction<String, Place, String> pathRewriter) {
    private static final String IMAGE = "image";
    private static final String NAME = "name";
    private static final String LOCK = "lock";
    private static final String VOLUMES = "volumes";

    /// @param settings of a program or version
    public Mapping in(Mapping settings) {
        var changed =
                settings.get(IMAGE)
                        .map(it -> settings.with(IMAGE, rewriteImage(it)))
                        .orElse(settings);
        return settings.get(VOLUMES).orElse(null) instanceof Sequence(var place, var items)
                ? changed.with(
                        VOLUMES,
                        new Sequence(place, items.stream().map(this::rewriteVolume).toList()))
                : changed;
    }

    private Yaml rewriteImage(Yaml given) {
        var image =
                given instanceof Scalar name
                        ? new Mapping(name.place(), List.of()).completed(NAME, name)
                        : given;
        if (!(image instanceof Mapping full)
                || !(full.get(NAME).orElse(null) instanceof Scalar(var place, var name, _))) {
            return given;
        }
        if (ImageStore.isPath(name)) {
            var path = pathRewriter.apply(name, place);
            return full.with(
                    NAME,
                    new Scalar(
                            place, ImageStore.isPath(path) ? path : "./" + path, Yaml.Type.TEXT));
        }
        var locked =
                full.completed(LOCK, new Scalar(place, ImageSettings.LOCK_FILE, Yaml.Type.TEXT));
        return locked.get(LOCK).orElseThrow() instanceof Scalar lock
                ? locked.with(
                        LOCK,
                        new Scalar(
                                lock.place(),
                                pathRewriter.apply(lock.text(), lock.place()),
                                Yaml.Type.TEXT))
                : full;
    }

    private Yaml rewriteVolume(Yaml given) {
        return given instanceof Scalar(var place, var text, var type)
                ? new Scalar(
                        place, Volume.withSource(text, it -> pathRewriter.apply(it, place)), type)
                : given;
    }
}
