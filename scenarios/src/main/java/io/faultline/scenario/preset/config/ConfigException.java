package io.faultline.scenario.preset.config;

import io.faultline.scenario.format.Place;

/// Thrown when a real system's configuration file cannot be parsed or interpreted. Carries the
/// source position of the problem.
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
