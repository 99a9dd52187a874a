package io.faultline.scenario.program;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Symbolic links among the `files` of a program keep their meaning inside its root.
class DirectoryCopyTest {

    @TempDir Path place;
    private Path source;
    private Path outside;
    private Path root;

    @BeforeEach
    void createDirectories() throws IOException {
        source = Files.createDirectories(place.resolve("source/v1")).getParent();
        outside = Files.createDirectory(place.resolve("outside"));
        root = Files.createDirectory(place.resolve("root"));
        Files.writeString(outside.resolve("a.conf"), "shared");
    }

    private static Path link(Path link, Object target) throws IOException {
        return Files.createSymbolicLink(link, Path.of(target.toString()));
    }

    private DirectoryCopy copy(Path from) throws IOException {
        var copy = new DirectoryCopy(root);
        copy.copyFiles(from);
        copy.createLinks();
        return copy;
    }

    private String target(String name) throws IOException {
        return Files.readSymbolicLink(root.resolve(name)).toString();
    }

    @Test
    void aLinkToTheOutsideArrivesAsItsContent() throws IOException {
        link(source.resolve("conf"), "../outside");
        link(source.resolve("one.conf"), outside.resolve("a.conf"));
        copy(source);
        Files.writeString(outside.resolve("a.conf"), "changed since");
        assertThat(root.resolve("conf/a.conf")).hasContent("shared");
        assertThat(root.resolve("one.conf")).hasContent("shared");
    }

    @Test
    void theFolderItselfMayBeALink() throws IOException {
        copy(link(place.resolve("alias"), "outside"));
        assertThat(root.resolve("a.conf")).hasContent("shared");
    }

    @Test
    void aLinkToTheInsideOrToNothingStaysALink() throws IOException {
        link(source.resolve("current"), "v1");
        link(source.resolve("absolute"), source.resolve("v1"));
        link(source.resolve("detour"), "../source/v1");
        link(source.resolve("dangling"), "data/later");
        copy(source);
        assertThat(target("current")).isEqualTo("v1");
        assertThat(target("absolute")).isEqualTo("/v1");
        assertThat(target("detour")).isEqualTo("/v1");
        assertThat(target("dangling")).isEqualTo("data/later");
    }

    @Test
    void cyclesStayLinks() throws IOException {
        link(source.resolve("up"), "..");
        link(source.resolve("loop"), "loop");
        link(source.resolve("conf"), outside);
        link(outside.resolve("back"), source);
        copy(source);
        assertThat(target("up")).isEqualTo("..");
        assertThat(target("loop")).isEqualTo("loop");
        assertThat(target("conf/back")).isEqualTo("/");
    }

    @Test
    void aPathThroughASymbolicLinkResolvesInsideTheRoot() throws IOException {
        link(source.resolve("current"), "v1");
        link(source.resolve("up"), "..");
        var copy = copy(source);
        assertThat(copy.resolveCopiedLinks(root.resolve("current/id")))
                .isEqualTo(root.resolve("v1/id"));
        assertThat(copy.resolveCopiedLinks(root.resolve("up/id"))).isEqualTo(root.resolve("id"));
    }
}
