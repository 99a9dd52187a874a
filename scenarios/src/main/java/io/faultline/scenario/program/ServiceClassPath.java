package io.faultline.scenario.program;

import io.faultline.scenario.service.ServiceKind;
import io.faultline.substitute.Substitute;
import io.faultline.toolchain.CacheEntry;
import io.faultline.toolchain.Libraries;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// Assembles the class path of a backing service that runs as a Java program: its Maven libraries,
/// plus Faultline's substitute or starter classes for that service. The class path shares nothing
/// with the user's programs, and contains no other Faultline classes.
public final class ServiceClassPath {

    /// The class files of Faultline's packages, by package and file name.
    private static final Map<String, SortedMap<String, byte[]>> PACKAGES = new HashMap<>();

    private ServiceClassPath() {}

    /// Returns the class path of a service. Maven fetches the libraries on first use.
    ///
    /// @throws IllegalArgumentException if Maven cannot resolve the libraries
    public static String of(ServiceKind service) {
        var libraries = new Libraries(service.libraries()).classPath();
        try {
            var own = service.ownPackage();
            return own.isPresent()
                    ? extracted(own.get()) + File.pathSeparator + libraries
                    : libraries;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static synchronized Path extracted(String packageName) throws IOException {
        if (!PACKAGES.containsKey(packageName)) {
            PACKAGES.put(packageName, read(packageName.replace('.', '/')));
        }
        var classes = PACKAGES.get(packageName);
        var key = new StringBuilder();
        classes.forEach((name, bytes) ->
                key.append(name).append(new String(bytes, StandardCharsets.ISO_8859_1)));
        return CacheEntry.of("substitutes", key.toString())
                .get(to -> {
                    for (var each : classes.entrySet()) {
                        var file = to.resolve(each.getKey());
                        Files.createDirectories(file.getParent());
                        Files.write(file, each.getValue());
                    }
                });
    }

    private static SortedMap<String, byte[]> read(String directory) throws IOException {
        try {
            var guest =
                    Path.of(
                            Substitute.class
                                    .getProtectionDomain()
                                    .getCodeSource()
                                    .getLocation()
                                    .toURI());
            if (Files.isDirectory(guest)) {
                return read(guest, directory);
            }
            try (var jar = FileSystems.newFileSystem(guest)) {
                return read(jar.getPath("/"), directory);
            }
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static SortedMap<String, byte[]> read(Path root, String directory) throws IOException {
        var found = new TreeMap<String, byte[]>();
        try (var all = Files.walk(root.resolve(directory))) {
            for (var file : all.filter(Files::isRegularFile).toList()) {
                found.put(root.relativize(file).toString(), Files.readAllBytes(file));
            }
        }
        return found;
    }
}
