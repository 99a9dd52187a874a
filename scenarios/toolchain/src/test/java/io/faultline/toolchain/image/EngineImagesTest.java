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

    private final TestImage builtImage =
            new TestImage().addLayer(new TestLayer().file("a", "built"));
    private final TestImage pushedImage =
            new TestImage().addLayer(new TestLayer().file("a", "pushed"));
    @AutoClose private TestRegistry registry;
    private StoreFixture fixture;
    private String imageName;

    @BeforeEach
    void pushImage(@TempDir Path directory) throws IOException {
        fixture = new StoreFixture(directory);
        registry = new TestRegistry();
        imageName = registry.push("app", "1", pushedImage);
    }

    private void installFakeEngine(String engine, String reference, String id, TestImage image)
            throws IOException {
        fixture.installScript(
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
                                fixture.rootDirectory.resolve("calls"),
                                reference,
                                id,
                                image.writeDockerArchive(
                                        fixture.rootDirectory.resolve(engine + ".tar"))));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEnginesImageIsSavedOnceAndNotPinned(boolean idIsOfConfiguration) throws IOException {
        installFakeEngine(
                "docker",
                imageName,
                idIsOfConfiguration ? builtImage.id() : Digest.of(builtImage.manifest()).text(),
                builtImage);

        var first = fixture.resolve(imageName);

        assertThat(StoreFixture.describeEntries(first)).containsExactly("/a=built");
        assertThat(first.registryDigest()).isEmpty();
        assertThat(fixture.resolve(imageName)).isEqualTo(first);
        assertThat(fixture.rootDirectory.resolve("calls")).hasContent("inspect\nsave\ninspect");
        assertThat(registry.requests()).isEmpty();
        assertThat(fixture.lockFile()).doesNotExist();
    }

    @Test
    void aNewBuildIsNoticed() throws IOException {
        installFakeEngine("docker", imageName, builtImage.id(), builtImage);
        fixture.resolve(imageName);
        installFakeEngine("docker", imageName, builtImage.command("new").id(), builtImage);

        assertThat(fixture.resolve(imageName).config().command()).containsExactly("new");
    }

    @Test
    void anUnreachableEngineIsAnErrorUnlessAnotherHasTheImage() throws IOException {
        fixture.installScript("docker", "echo 'Cannot connect to the Docker daemon' >&2; exit 1");
        assertThatThrownBy(() -> fixture.newStore().findLocal(imageName))
                .hasMessageContaining("Cannot connect to the Docker daemon");
        assertThat(registry.requests()).isEmpty();

        installFakeEngine("podman", imageName, new Digest(builtImage.id()).hex(), builtImage);

        assertThat(fixture.newStore().findLocal(imageName))
                .map(Image::id)
                .contains(builtImage.id());
    }

    @Test
    void aPinIsPreferredToTheEnginesImageExceptForALocallyBuiltImage() throws IOException {
        fixture.resolve(imageName);
        installFakeEngine("docker", imageName, builtImage.id(), builtImage);

        assertThat(fixture.resolve(imageName).id()).isEqualTo(pushedImage.id());
        assertThat(fixture.newStore().findLocal(imageName))
                .map(Image::id)
                .contains(builtImage.id());
    }

    @Test
    void aPinnedImageComesFromTheEngineIfItHasThatDigest() throws IOException {
        var digest = registry.manifestDigest("app", "1");
        Files.writeString(fixture.lockFile(), "images:\n  " + imageName + ": " + digest);
        installFakeEngine(
                "docker", registry.address() + "/app@" + digest, pushedImage.id(), pushedImage);

        assertThat(fixture.resolve(imageName).registryDigest()).contains(digest);
        assertThat(registry.requests()).isEmpty();
    }

    @Test
    void aPinnedImageIsPulledIfTheEngineHasAnotherPlatform() throws IOException {
        var reference = registry.address() + "/app@" + registry.manifestDigest("app", "1");
        installFakeEngine("docker", reference, builtImage.platform("riscv64", "").id(), builtImage);

        assertThat(fixture.resolve(reference).id()).isEqualTo(pushedImage.id());
    }

    @Test
    void aFailedSaveIsAnErrorWithTheEnginesMessage() throws IOException {
        fixture.installScript(
                "docker",
                "[ $2 = inspect ] && echo %s && exit; printf half; echo 'no space left' >&2; exit 1"
                        .formatted(builtImage.id()));

        assertThatThrownBy(() -> fixture.resolve(imageName))
                .hasMessageContaining("'docker image save' has failed (no space left)");
        assertThat(fixture.cachedFiles()).isEmpty();
    }

    @Test
    void anOversizedSaveIsStopped() throws IOException {
        installFakeEngine("docker", imageName, builtImage.id(), builtImage);
        fixture.limits = new ImageLimits(1024, 10);

        assertThatThrownBy(() -> fixture.resolve(imageName))
                .hasMessageContaining("the size of the saved image exceeds the limit of 1 KiB");
    }

    @Test
    void aPinHidesOnlyAnotherImageOfTheEngine() throws IOException {
        var pinned = fixture.resolve(imageName);
        installFakeEngine("docker", imageName, pushedImage.id(), pushedImage);
        assertThat(fixture.newStore().pinHidesEngineImage(imageName, pinned)).isFalse();
        installFakeEngine("docker", imageName, builtImage.id(), builtImage);
        assertThat(fixture.newStore().pinHidesEngineImage(imageName, pinned)).isTrue();
    }

    @Test
    void anImageThatTheEngineCannotSaveIsPulledOnceByItsDigest() throws IOException {
        fixture.installScript(
                "docker",
                "[ $2 = inspect ] && echo %s || echo incomplete"
                        .formatted(registry.manifestDigest("app", "1")));
        registry.push("app", "1", builtImage);
        assertThat(fixture.resolve(imageName).id()).isEqualTo(pushedImage.id());
        var requests = registry.requests();
        assertThat(fixture.resolve(imageName).id()).isEqualTo(pushedImage.id());
        assertThat(registry.requests()).isEqualTo(requests);
    }
}
