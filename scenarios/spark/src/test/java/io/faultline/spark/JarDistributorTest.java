package io.faultline.spark;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

class JarDistributorTest {

    @TempDir private Path folder;
    private final List<Path> sent = new ArrayList<>();
    private JarDistributor shipping;

    @BeforeEach
    void begin() throws IOException {
        shipping = new JarDistributor(Files.createDirectory(folder.resolve("there")), sent::add);
    }

    private static String jar(Path place, String content, String libraries) throws IOException {
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, libraries);
        Files.createDirectories(place.getParent());
        try (var jar = new JarOutputStream(Files.newOutputStream(place), manifest)) {
            jar.putNextEntry(new JarEntry(content));
        }
        return place.toString();
    }

    @Test
    void jarsOfOneNameAreToldApartByTheirContent() throws IOException {
        var one = jar(folder.resolve("one/own.jar"), "one", "");
        var other = jar(folder.resolve("other/own.jar"), "other", "");
        var copy = Files.createDirectory(folder.resolve("copy")).resolve("own.jar");
        Files.copy(Path.of(one), copy);
        assertThat(shipping.send(one))
                .isEqualTo(shipping.send(copy.toString()))
                .doesNotContainAnyElementsOf(shipping.send(other));
        assertThat(sent).hasSize(2);
    }

    /// Which lie beside it, as a build puts them; some name each other, and some are not there.
    @Test
    void aJarIsSentWithTheLibrariesOnItsManifestClassPath() throws IOException {
        jar(folder.resolve("target/lib/a.jar"), "a", "b.jar gone.jar");
        jar(folder.resolve("target/lib/b.jar"), "b", "a.jar");
        var names = shipping.send(jar(folder.resolve("target/own.jar"), "own", "lib/a.jar"));
        assertThat(names).hasSize(3);
        assertThat(sent).extracting(file -> file.getFileName().toString()).isEqualTo(names);
    }

    @Test
    void aFolderOfClassesBecomesAJar() throws IOException {
        var classes = Files.createDirectories(folder.resolve("classes/com/acme"));
        Files.writeString(classes.resolve("Canary.class"), "sings");
        var place = folder.resolve("classes").toString();
        assertThat(shipping.send(place)).isEqualTo(shipping.send(place));
        assertThat(sent).hasSize(1);
        try (var jar = new JarFile(sent.getFirst().toFile())) {
            var entry = jar.getInputStream(jar.getEntry("com/acme/Canary.class"));
            assertThat(entry).hasContent("sings");
        }
    }
}
