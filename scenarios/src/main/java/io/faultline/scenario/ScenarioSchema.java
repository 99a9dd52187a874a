package io.faultline.scenario;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/// The JSON Schema of scenario files, for editors: it completes keys, explains them, and underlines
/// what is not of the right form. What it accepts may still not make sense; see [ScenarioParser].
public final class ScenarioSchema {
    static final String RESOURCE = "/schema/faultline-v2.schema.json";

    private ScenarioSchema() {}

    /// The published schema. It accepts every version of the format.
    public static String published() {
        try (var in = ScenarioSchema.class.getResourceAsStream(RESOURCE)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("the schema cannot be read", e);
        }
    }
}
