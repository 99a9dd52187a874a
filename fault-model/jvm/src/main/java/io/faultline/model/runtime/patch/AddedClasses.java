package io.faultline.model.runtime.patch;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/// Loads the class files that Faultline adds to `java.base` when it patches the JDK: those compiled
/// from `src/jdk`, and the packages `io.faultline.jdk` and `io.faultline.linux`. The build stores
/// them as resources.
public final class AddedClasses {

    private static final String RESOURCE_DIRECTORY = "java.base/";

    private AddedClasses() {}

    /// Returns all class files by internal name.
    public static Map<String, byte[]> classes() {
        var classes = new TreeMap<String, byte[]>();
        new String(readResource("classes"), StandardCharsets.UTF_8)
                .lines()
                .forEach(name -> classes.put(name, readResource(name + ".class")));
        return classes;
    }

    private static byte[] readResource(String file) {
        try (var in =
                AddedClasses.class
                        .getClassLoader()
                        .getResourceAsStream(RESOURCE_DIRECTORY + file)) {
            if (in == null) {
                throw new IllegalStateException(
                        "this build of Faultline lacks "
                                + RESOURCE_DIRECTORY
                                + file
                                + "; build it again");
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
