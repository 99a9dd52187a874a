package io.faultline.report.html;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Properties;

/// Loads the script, style sheet and licence of the uPlot charting library from its WebJar, for
/// inlining into HTML reports.
public final class UPlot {

    private static final String POM = "/META-INF/maven/org.webjars.npm/uplot/pom.properties";

    private UPlot() {}

    public static String script() {
        return "/*\n" + file("LICENSE").strip() + "\n*/\n" + file("dist/uPlot.iife.min.js");
    }

    public static String style() {
        return file("dist/uPlot.min.css");
    }

    private static String file(String name) {
        try (var pom = UPlot.class.getResourceAsStream(POM)) {
            var properties = new Properties();
            properties.load(pom);
            var folder = "/META-INF/resources/webjars/uplot/" + properties.getProperty("version");
            try (var in = UPlot.class.getResourceAsStream(folder + "/" + name)) {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
