package io.faultline.substitute.postgres;

import java.util.Map;

/// Shows the tests of other packages the settings of a new session.
public final class InitialSettings {

    private InitialSettings() {}

    public static Map<String, String> all() {
        return new SessionSettings().allValues();
    }
}
