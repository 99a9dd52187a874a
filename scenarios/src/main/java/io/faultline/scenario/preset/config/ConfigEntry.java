package io.faultline.scenario.preset.config;

import io.faultline.scenario.format.Place;

/// One setting in a configuration file.
///
/// @param key its whole path, with dots: `bootstrap.dcs.ttl`
/// @param value without quotes; empty if it has none
/// @param scope tells apart settings of the same key that do not override each other: the document,
///   the list item or the Sentinel master that it belongs to
public record ConfigEntry(String key, String value, String scope, Place place) {

    ConfigEntry(String key, String value, Place place) {
        this(key, value, "", place);
    }

    /// The path of a key below another, which may be empty.
    static String path(String parent, String key) {
        return parent.isEmpty() ? key : parent + "." + key;
    }

    /// As in `zoo.cfg:12`.
    public String where() {
        return place.file() + ":" + place.line();
    }
}
