package io.faultline.scenario.preset.config;

import io.faultline.scenario.format.Place;

/// A configuration file cannot be understood.
public final class ConfigException extends RuntimeException {
    private final transient Place place;

    public ConfigException(Place place, String message) {
        super(message);
        this.place = place;
    }

    public ConfigException(Place place, String message, Throwable cause) {
        super(message, cause);
        this.place = place;
    }

    public Place place() {
        return place;
    }
}
