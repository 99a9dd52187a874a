package io.faultline.scenario.lint;

import io.faultline.scenario.Written;
import io.faultline.scenario.format.Place;
import io.faultline.scenario.format.Places;
import io.faultline.scenario.format.Unbinder;
import io.faultline.scenario.preset.SystemSettings;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Settings that do not go together.
///
/// @param rule the name of the rule that they break
/// @param consequence what comes of it in a run
/// @param inequality what holds between them and should not, in numbers
/// @param settings what it is made of, the one to look at first in front
/// @param remedies alternative ways to remove it, the best first
public record Contradiction(
        String rule,
        String consequence,
        String inequality,
        List<Setting> settings,
        List<Remedy> remedies) {

    public Contradiction {
        settings = List.copyOf(settings);
        remedies = List.copyOf(remedies);
    }

    /// What to change, as a sentence.
    public String remedy() {
        return remedies.isEmpty()
                ? "none found that passes lint; review the settings above"
                : remedies.stream().map(Remedy::sentence).collect(Collectors.joining("; or "));
    }

    /// The same with verified remedies, and with the real system's settings before those that a
    /// preset derives from them.
    Contradiction presented(Written written, List<Remedy> verified) {
        var shown = settings.stream().flatMap(it -> it.sources(written)).distinct().toList();
        return new Contradiction(rule, consequence, inequality, shown, verified);
    }

    /// One of the settings.
    ///
    /// @param path as in `--set`
    /// @param place where it is written, or what it is a part of if it is left to its default
    public record Setting(String path, String value, Place place, boolean isWritten) {

        /// A setting as it is, or as it is by default.
        static Setting of(Written written, String path) {
            var value =
                    written.places()
                            .value(path)
                            .or(() -> Places.of(Unbinder.tree(written.scenario())).value(path));
            return of(written, path, value.orElse("none"));
        }

        /// @param value what there is to say of it
        static Setting of(Written written, String path, String value) {
            var places = written.places();
            return new Setting(path, value, places.near(path), places.of(path).isPresent());
        }

        /// The real system's name for a setting if a preset has one, or else the last key of its
        /// path.
        static String name(Written written, String path) {
            return written.system()
                    .flatMap(system -> system.nameOf(path))
                    .orElse(path.substring(path.lastIndexOf('.') + 1));
        }

        /// The system's settings behind this one; then this one, unless it only mirrors one.
        private Stream<Setting> sources(Written written) {
            if (!(written.system().orElse(null) instanceof SystemSettings system)) {
                return Stream.of(this);
            }
            var sources =
                    system.behind(path).stream()
                            .map(name -> {
                                var given = written.placeOfSystemSetting(name);
                                return new Setting(
                                        Remedies.nameIn(written, name),
                                        system.text(name, system.value(name)),
                                        given.orElse(place),
                                        given.isPresent());
                            });
            return system.nameOf(path).isPresent()
                    ? sources
                    : Stream.concat(sources, Stream.of(this));
        }

        /// `file:line:column`.
        public String where() {
            return place.line() == 0
                    ? place.file()
                    : place.file() + ":" + place.line() + ":" + place.column();
        }
    }
}
