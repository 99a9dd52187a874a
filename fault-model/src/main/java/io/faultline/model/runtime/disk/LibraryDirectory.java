package io.faultline.model.runtime.disk;

import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The folder in which a program finds its class path: the same one on each machine, wherever the
/// jars really are.
public final class LibraryDirectory {

    private static final String NAME = "/usr/share/java/";
    private static final String JAR = ".jar";
    private static final String FILE = "file:";

    /// Where the jars and folders are by whose names it finds them, in their order.
    private final Map<String, String> places = new LinkedHashMap<>();

    /// Where jars are: a jar may name others that are beside or below it.
    private final List<String> folders;

    private final ClassPathJars jars;

    public LibraryDirectory(List<Path> classPath) {
        for (var place : classPath) {
            var name = place.getFileName().toString();
            places.put(places.containsKey(name) ? places.size() + "-" + name : name, real(place));
        }
        jars = new ClassPathJars(places.values());
        folders =
                places.values().stream()
                        .filter(place -> place.endsWith(JAR))
                        .map(place -> place.substring(0, place.lastIndexOf('/') + 1))
                        .distinct()
                        .toList();
    }

    static String real(Path place) {
        return place.toAbsolutePath().normalize().toString();
    }

    /// Whether a real path is a jar of the class path.
    boolean hasJar(String real) {
        return jars.contains(real);
    }

    /// What `java.class.path` says.
    public String classPath() {
        return NAME + String.join(":" + NAME, places.keySet());
    }

    /// The same for a loader of classes.
    public URL[] urls() {
        return places.entrySet().stream()
                .map(it -> url(NAME + it.getKey(), Files.isDirectory(Path.of(it.getValue()))))
                .toArray(URL[]::new);
    }

    private static URL url(String name, boolean isFolder) {
        try {
            return new URI("file", null, isFolder ? name + "/" : name, null).toURL();
        } catch (URISyntaxException | MalformedURLException e) {
            throw new IllegalArgumentException("no class path: " + name, e);
        }
    }

    /// Where something really is that the program finds here.
    ///
    /// @param whole its absolute name
    /// @return null if there is nothing
    String real(String whole) {
        if (!whole.startsWith(NAME)) {
            return null;
        }
        var name = whole.substring(NAME.length());
        int end = name.indexOf('/');
        var place = places.get(end < 0 ? name : name.substring(0, end));
        if (place != null) {
            return end < 0 ? place : place + name.substring(end);
        }
        return folders.stream()
                .map(folder -> folder + name)
                .filter(file -> jars.contains(file) && Files.exists(Path.of(file)))
                .findFirst()
                .orElse(null);
    }

    /// What the program calls something that is really elsewhere.
    public URL seen(URL real) {
        var text = real.toString();
        int begin = text.indexOf(FILE);
        int end = text.indexOf("!/");
        var file = text.substring(begin, end < 0 ? text.length() : end);
        var seen = url(seen(Path.of(URI.create(file)).toString()), file.endsWith("/"));
        try {
            return URI.create(
                            text.substring(0, begin) + seen + (end < 0 ? "" : text.substring(end)))
                    .toURL();
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException(text, e);
        }
    }

    private String seen(String real) {
        for (var place : places.entrySet()) {
            if (real.equals(place.getValue()) || real.startsWith(place.getValue() + "/")) {
                return NAME + place.getKey() + real.substring(place.getValue().length());
            }
        }
        return folders.stream()
                .filter(real::startsWith)
                .findFirst()
                .map(folder -> NAME + real.substring(folder.length()))
                .orElse(real);
    }
}
