package io.faultline.report.html;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Properties;

/// Loads the script, style sheet and licence of the uPlot charting library from its WebJar, for
/// inlining into HTML reports.
public final class UPlot {

    private static final String POM_PROPERTIES_PATH =
            "/META-INF/maven/org.webjars.npm/uplot/pom.properties";

    private UPlot() {}

    public static String script() {
        return "/*\n"
                + readWebJarFile("LICENSE").strip()
                + "\n*/\n"
                + readWebJarFile("dist/uPlot.iife.min.js");
    }

    public static String styleSheet() {
        return readWebJarFile("dist/uPlot.min.css");
    }

    private static String readWebJarFile(String name) {
        try (var pom = UPlot.class.getResourceAsStream(POM_PROPERTIES_PATH)) {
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
