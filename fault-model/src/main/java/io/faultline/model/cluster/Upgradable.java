package io.faultline.model.cluster;

/// A resident whose code can be replaced while its node is down.
public interface Upgradable extends Resident {

    /// Selects the version that runs from the next start on.
    void install(String version);
}
