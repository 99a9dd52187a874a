package io.faultline.toolchain.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Images from an engine, which a script stands in for.
class EngineImagesTest {

    private final TestImage builtImage = new TestImage().layer(new TestLayer().file("a", "built"));
    private final TestImage pushedImage =
            new TestImage().layer(new TestLayer().file("a", "pushed"));
    @AutoClose private TestRegistry registry;
    private StoreFixture fixture;
    private String name;

    @BeforeEach
    void pushImage(@TempDir Path directory) throws IOException {
        fixture = new StoreFixture(directory);
        registry = new TestRegistry();
        name = registry.push("app", "1", pushedImage);
    }

    private void install(String engine, String reference, String id, TestImage image)
            throws IOException {
        fixture.install(
                engine,
                """
                echo "$2" >>'%s'
                case "$*" in
                'image inspect --format {{.Id}} %s') echo %s ;;
                'image save '*%3$s) /bin/cat '%s' ;;
                *) echo 'No such image' >&2; exit 1 ;;
                esac\
                """
                        .formatted(
                                fixture.root.resolve("calls"),
                                reference,
                                id,
                                image.writeArchive(fixture.root.resolve(engine + ".tar"))));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEnginesImageIsSavedOnceAndNotPinned(boolean idIsOfConfiguration) throws IOException {
        install(
                "docker",
                name,
                idIsOfConfiguration ? builtImage.id() : Digest.of(builtImage.manifest()).text(),
                builtImage);

        var first = fixture.resolve(name);

        assertThat(StoreFixture.listing(first)).containsExactly("/a=built");
        assertThat(first.digest()).isEmpty();
        assertThat(fixture.resolve(name)).isEqualTo(first);
        assertThat(fixture.root.resolve("calls")).hasContent("inspect\nsave\ninspect");
        assertThat(registry.requests()).isEmpty();
        assertThat(fixture.lockFile()).doesNotExist();
    }

    @Test
    void aNewBuildIsNoticed() throws IOException {
        install("docker", name, builtImage.id(), builtImage);
        fixture.resolve(name);
        install("docker", name, builtImage.command("new").id(), builtImage);

        assertThat(fixture.resolve(name).config().command()).containsExactly("new");
    }

    @Test
    void aClientWithoutAnEngineIsSkipped() throws IOException {
        fixture.install("docker", "echo 'Cannot connect to the Docker daemon' >&2; exit 1");
        assertThat(fixture.store().findLocal(name)).isEmpty();
        assertThat(registry.requests()).isEmpty();

        install("podman", name, new Digest(builtImage.id()).hex(), builtImage);

        assertThat(fixture.store().findLocal(name)).map(Image::id).contains(builtImage.id());
    }

    @Test
    void aPinComesBeforeTheEngineExceptForABuiltImage() throws IOException {
        fixture.resolve(name);
        install("docker", name, builtImage.id(), builtImage);

        assertThat(fixture.resolve(name).id()).isEqualTo(pushedImage.id());
        assertThat(fixture.store().findLocal(name)).map(Image::id).contains(builtImage.id());
    }

    @Test
    void aPinnedImageComesFromTheEngineIfItHasThatDigest() throws IOException {
        var digest = registry.digest("app", "1");
        Files.writeString(fixture.lockFile(), "images:\n  " + name + ": " + digest);
        install("docker", registry.address() + "/app@" + digest, pushedImage.id(), pushedImage);

        assertThat(fixture.resolve(name).digest()).contains(digest);
        assertThat(registry.requests()).isEmpty();
    }

    @Test
    void aPinnedImageIsPulledIfTheEngineHasAnotherPlatform() throws IOException {
        var reference = registry.address() + "/app@" + registry.digest("app", "1");
        install("docker", reference, builtImage.platform("riscv64", "").id(), builtImage);

        assertThat(fixture.resolve(reference).id()).isEqualTo(pushedImage.id());
    }

    @Test
    void aFailedSaveIsAnErrorWithTheEnginesMessage() throws IOException {
        fixture.install(
                "docker",
                "[ $2 = inspect ] && echo %s && exit; printf half; echo 'no space left' >&2; exit 1"
                        .formatted(builtImage.id()));

        assertThatThrownBy(() -> fixture.resolve(name))
                .hasMessageContaining("'docker image save' has failed (no space left)");
        assertThat(fixture.cachedFiles()).isEmpty();
    }

    @Test
    void anOversizedSaveIsStopped() throws IOException {
        install("docker", name, builtImage.id(), builtImage);
        fixture.limits = new ImageLimits(1024, 10);

        assertThatThrownBy(() -> fixture.resolve(name))
                .hasMessageContaining("the size of the saved image exceeds the limit of 1 KiB");
    }
}
