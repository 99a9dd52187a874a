package io.faultline.scenario.preset.config;

import io.faultline.scenario.format.Place;

/// One key and value from a real system's configuration file, with its source position.
///
/// @param key the full dotted path, such as `bootstrap.dcs.ttl`
/// @param value the value without quotes; empty if there is none
/// @param scope distinguishes entries with the same key that do not override each other: identifies
///   the document, list item or Sentinel master that the entry belongs to
public record ConfigEntry(String key, String value, String scope, Place place) {

    ConfigEntry(String key, String value, Place place) {
        this(key, value, "", place);
    }

    /// Joins a key to its parent path, which may be empty.
    static String joinPath(String parent, String key) {
        return parent.isEmpty() ? key : parent + "." + key;
    }

    /// The file and line, as in `zoo.cfg:12`.
    public String location() {
        return place.file() + ":" + place.line();
    }
}
