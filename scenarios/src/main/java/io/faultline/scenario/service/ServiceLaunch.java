package io.faultline.scenario.service;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// How one host of a service starts.
///
/// @param main the fully qualified name of the main class
/// @param properties system properties
/// @param files the initial contents of its root directory, by file name
public record ServiceLaunch(
        String main,
        List<String> arguments,
        Map<String, String> properties,
        Map<String, String> files) {

    public ServiceLaunch {
        arguments = List.copyOf(arguments);
        properties = Collections.unmodifiableMap(new TreeMap<>(properties));
        files = Collections.unmodifiableMap(new TreeMap<>(files));
    }
}
