package io.faultline.toolchain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;

/// Programs may be given as their sources.
class SourceFileTest {

    @TempDir private Path folder;

    private void write(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), text);
    }

    private SourceFile source(String name) {
        return new SourceFile(folder.resolve(name), List.of());
    }

    @Test
    void aSourceFileIsCompiledWithItsSiblingsAndTheClientLibrary() throws IOException {
        write("Other.java", "record Other(String name) {}");
        write(
                "Client.java",
                """
                import io.faultline.client.Entries;
                class Client {
                    public static void main(String... args) throws Exception {
                        Entries.write(java.time.Duration.ofSeconds(1), it -> new Other(it).name());
                    }
                }
                """);
        var compiled = source("Client.java").compile();
        assertThat(compiled.main()).isEqualTo("Client");
        assertThat(MainClasses.findCandidates(List.of(compiled.classesDirectory())))
                .containsExactly("Client");
        assertThat(source("Client.java").compile()).isEqualTo(compiled);

        write("Client.java", "class Client { int x = y; }");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> source("Client.java").compile())
                .withMessageStartingWith("Client.java:1:24: cannot find symbol");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> source("None.java").compile())
                .withMessage("there is no file '" + folder.resolve("None.java") + "'");
    }

    @Test
    void aSourceFileMayBeInAPackageAndImportOtherPackages() throws IOException {
        Files.createDirectories(folder.resolve("src/acme/shop"));
        Files.createDirectories(folder.resolve("src/acme/till"));
        write("src/acme/shop/Price.java", "package acme.shop; public record Price(int euros) {}");
        write(
                "src/acme/till/Till.java",
                """
                package acme.till;
                import acme.shop.Price;
                class Till { static void main() { IO.println(new Price(1)); } }
                """);
        assertThat(source("src/acme/till/Till.java").compile().main()).isEqualTo("acme.till.Till");
        write("src/acme/shop/Price.java", "package acme.shop; public class Price {}");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> source("src/acme/till/Till.java").compile())
                .withMessageStartingWith("Till.java:3:46: constructor Price");
    }

    @Test
    void aSourceFileIsRecompiledWhenItsClassPathChanges() throws IOException {
        write("Other.java", "public class Other {}");
        var needed = source("Other.java").compile().classesDirectory();
        var one = Files.createDirectories(folder.resolve("client")).resolve("Client.java");
        Files.writeString(one, "class Client { static void main() { new Other(); } }");
        var classes = Files.createDirectories(folder.resolve("classes"));
        var client = new SourceFile(one, List.of(classes));
        assertThatIllegalArgumentException().isThrownBy(client::compile);
        Files.copy(needed.resolve("Other.class"), classes.resolve("Other.class"));
        var before = client.compile();
        assertThat(client.compile()).isEqualTo(before);
        Files.setLastModifiedTime(classes.resolve("Other.class"), FileTime.fromMillis(0));
        assertThat(client.compile()).isNotEqualTo(before);
    }
}
