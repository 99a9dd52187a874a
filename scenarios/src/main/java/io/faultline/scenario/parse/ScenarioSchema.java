package io.faultline.scenario.parse;

import io.faultline.report.text.Resources;

/// The JSON Schema of scenario files, for editors: it completes keys, explains them, and underlines
/// what is not of the right form. What it accepts may still not make sense; see `ScenarioParser`.
public final class ScenarioSchema {
    public static final String RESOURCE = "/schema/faultline-v2.schema.json";

    private ScenarioSchema() {}

    /// The published schema. It accepts every version of the format.
    public static String published() {
        return Resources.text(ScenarioSchema.class, RESOURCE);
    }
}
