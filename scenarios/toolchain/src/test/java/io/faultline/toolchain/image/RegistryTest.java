package io.faultline.toolchain.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.report.json.JsonObject;
import io.faultline.toolchain.CacheEntry;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/// Pulls from a registry on loopback.
class RegistryTest {

    private final TestImage image = new TestImage().layer(new TestLayer().file("a", "1"));
    private final byte[] layer = image.blobs().getLast();
    private final String layerPath = "/v2/team/app/blobs/" + Digest.of(layer);
    @AutoClose private TestRegistry registry;
    private StoreFixture fixture;
    private String name;

    @BeforeEach
    void pushImage(@TempDir Path directory) throws IOException {
        fixture = new StoreFixture(directory);
        registry = new TestRegistry();
        name = registry.push("team/app", "1", image);
    }

    private void onLayer(TestRegistry.Interceptor interceptor) {
        registry.intercept(
                it -> it.getRequestURI().getPath().equals(layerPath) && interceptor.tryHandle(it));
    }

    private void assertRefused(String reference, String... message) {
        assertThatThrownBy(() -> fixture.resolve(reference))
                .isInstanceOf(ImageException.class)
                .hasMessageContainingAll(message);
        assertThat(fixture.cachedFiles()).isEmpty();
        assertThat(fixture.project).isEmptyDirectory();
    }

    @Test
    void aPullShowsProgressAndPinsTheTag() throws IOException {
        var pulled = fixture.resolve(name);

        assertThat(StoreFixture.listing(pulled)).containsExactly("/a=1");
        assertThat(pulled.id()).isEqualTo(image.id());
        assertThat(pulled.digest()).contains(registry.digest("team/app", "1"));
        assertThat(fixture.lockFile())
                .content()
                .endsWith("images:\n  " + name + ": " + pulled.digest().get() + "\n");
        assertThat(fixture.progress)
                .contains("pulling " + registry.address() + "/team/app: layer 1 of 1, 0.1 KiB")
                .last()
                .asString()
                .startsWith("pinned " + name);
    }

    @Test
    void aPinnedAndCachedImageNeedsNoRegistry() {
        var pulled = fixture.resolve(name);
        int requests = registry.requests().size();

        assertThat(fixture.resolve(name)).isEqualTo(pulled);
        assertThat(registry.requests()).hasSize(requests);
    }

    @Test
    void aPinOutlivesItsTagUntilItsLineIsDeleted() throws IOException {
        var first = fixture.resolve(name);
        var second = new TestImage().command("second");
        registry.push("team/app", "1", second);
        CacheEntry.delete(fixture.cache.directory());

        assertThat(fixture.resolve(name)).isEqualTo(first);
        Files.write(
                fixture.lockFile(),
                Files.readAllLines(fixture.lockFile()).stream()
                        .filter(it -> !it.contains(name))
                        .toList());
        assertThat(fixture.resolve(name).id()).isEqualTo(second.id());
    }

    @Test
    void aNameWithADigestNeedsNoLockFile() {
        assertThat(fixture.resolve(name + "-ignored@" + registry.digest("team/app", "1")).id())
                .isEqualTo(image.id());
        assertThat(fixture.project).isEmptyDirectory();
    }

    @Test
    void aLockFileThatCannotBeWrittenIsANote() throws IOException {
        Files.delete(fixture.project);

        assertThat(fixture.resolve(name).id()).isEqualTo(image.id());
        assertThat(fixture.progress.getLast()).startsWith("note: ").contains("is not pinned");
    }

    @Test
    void anIndexResolvesToTheBaselinePlatformImageAndTheIndexDigestIsPinned() {
        registry.push(
                "team/app",
                "1",
                new TestImage().platform("riscv64", ""),
                new TestImage().platform(Platform.SUPPORTED.architecture(), "v3"),
                image,
                new TestImage());

        var pulled = fixture.resolve(name);

        assertThat(pulled.id()).isEqualTo(image.id());
        assertThat(pulled.digest()).contains(registry.digest("team/app", "1"));
    }

    @Test
    void nestedIndexesAreFollowedAndOtherArtifactsIgnored() {
        var inner =
                TestImage.index(
                        List.of(TestImage.descriptor(TestImage.MANIFEST, image.manifest())));
        registry.pushManifest("team/app", "inner", inner);
        registry.pushManifest(
                "team/app",
                "1",
                TestImage.index(
                        List.of(
                                TestImage.descriptor("application/xml", new byte[1]),
                                TestImage.descriptor(TestImage.MANIFEST, new byte[1])
                                        .with("artifactType", "application/signature"),
                                TestImage.descriptor(TestImage.INDEX, inner))));

        assertThat(fixture.resolve(name).id()).isEqualTo(image.id());
    }

    @Test
    void aMissingTagDigestPlatformOrSupportedManifestIsReported() {
        assertRefused(name + "0", "has no team/app:10; check the name");
        assertRefused(name + "@" + Digest.of(new byte[0]), "does not have the digest", "lock file");
        assertRefused(
                registry.push(
                        "arm",
                        "1",
                        new TestImage().platform("riscv64", ""),
                        new TestImage().platform("arm", "v7")),
                "built for linux/riscv64, linux/arm/v7");
        assertRefused(
                registry.pushManifest(
                        "old", "1", TestImage.bytes(new JsonObject().with("schemaVersion", 1))),
                "neither an OCI manifest nor");
    }

    @Test
    void aLayerThatDiffersFromItsDescriptorIsRefused() {
        for (var served : List.of(new byte[layer.length], Arrays.copyOf(layer, layer.length + 1))) {
            registry.put("team/app/blobs/" + Digest.of(layer), served);
            assertRefused(name, Digest.of(layer) + " does not match its digest and size");
        }
    }

    @Test
    void aManifestThatDiffersFromItsDigestIsRefused() {
        var digest = registry.digest("team/app", "1");
        registry.put("team/app/manifests/" + digest, new TestImage().manifest());

        assertRefused(name + "@" + digest, "the manifest does not match its digest");
    }

    @ParameterizedTest
    @CsvSource({
        "Content-Type, " + TestImage.INDEX + "; charset=utf-8, but is served as",
        "Docker-Content-Digest,"
            + " sha256:0000000000000000000000000000000000000000000000000000000000000000, does not"
            + " match its digest"
    })
    void aManifestThatContradictsItsHeadersIsRefused(String header, String value, String message) {
        registry.intercept(it -> {
            it.getResponseHeaders().set(header, value);
            return false;
        });

        assertRefused(name, message);
    }

    @Test
    void oversizedLayersAreRefusedBeforeAnyDownload() {
        fixture.limits = new ImageLimits(layer.length - 1, 10);

        assertRefused(name, "the size of the layers exceeds the limit");
        assertThat(registry.requests()).noneMatch(it -> it.path().contains("blobs"));
    }

    @Test
    void aBusyRegistryIsRetriedAfterItsRetryAfterDelay() {
        var failures = new AtomicInteger(2);
        onLayer(it -> {
            it.getResponseHeaders().set("Retry-After", failures.get() == 2 ? "0" : "7");
            return failures.getAndDecrement() > 0 && TestRegistry.send(it, 503, new byte[0]);
        });

        assertThat(fixture.resolve(name).id()).isEqualTo(image.id());
        assertThat(fixture.pauses).containsExactly(Duration.ofSeconds(1), Duration.ofSeconds(7));
    }

    @ParameterizedTest
    @CsvSource({
        "500, 3, HTTP status 500",
        "429, 3, limits the rate of pulls",
        "418, 0, HTTP status 418",
        "404, 0, lacks its part"
    })
    void aLastingFailureEndsThePull(int status, int pauses, String message) {
        onLayer(it -> TestRegistry.send(it, status, new byte[0]));

        assertRefused(name, message);
        assertThat(fixture.pauses).hasSize(pauses);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBrokenDownloadIsResumedOrRepeated(boolean supportsRanges) throws IOException {
        var ranges = new CopyOnWriteArrayList<String>();
        onLayer(it -> {
            var range = it.getRequestHeaders().getFirst("Range");
            if (range == null) {
                it.sendResponseHeaders(200, layer.length);
                it.getResponseBody().write(layer, 0, 40);
                it.getResponseBody().flush();
                throw new IOException("the server drops the connection");
            }
            ranges.add(range);
            return supportsRanges
                    && TestRegistry.send(it, 206, Arrays.copyOfRange(layer, 40, layer.length));
        });

        assertThat(StoreFixture.listing(fixture.resolve(name))).containsExactly("/a=1");
        assertThat(ranges).containsExactly("bytes=40-");
    }

    @Test
    void anInterruptedPullLeavesNothing() {
        var puller = Thread.currentThread();
        onLayer(_ -> {
            puller.interrupt();
            return false;
        });

        assertThatThrownBy(() -> fixture.resolve(name)).hasMessageContaining("was interrupted");
        assertThat(Thread.interrupted()).isTrue();
        assertThat(fixture.cachedFiles()).isEmpty();
    }

    @Test
    void concurrentPullsDownloadALayerOnceAndLoseNoPin() throws Exception {
        var names =
                IntStream.range(0, 4)
                        .mapToObj(it -> registry.push("team/app", "v" + it, image))
                        .toList();

        try (var threads = Executors.newFixedThreadPool(names.size())) {
            for (var pull :
                    threads.invokeAll(
                            names.stream()
                                    .<Callable<Image>>map(it -> () -> fixture.resolve(it))
                                    .toList())) {
                assertThat(StoreFixture.listing(pull.get())).containsExactly("/a=1");
            }
        }

        assertThat(registry.requests()).filteredOn(it -> it.path().equals(layerPath)).hasSize(1);
        assertThat(fixture.lockFile()).content().containsSubsequence(names);
    }

    @Test
    void aPinThatAppearsDuringAPullWins() {
        var other = new TestImage().command("other");
        registry.push("team/app", "other", other);
        onLayer(_ -> {
            Files.writeString(
                    fixture.lockFile(),
                    "images:\n  " + name + ": " + registry.digest("team/app", "other"));
            return false;
        });

        assertThat(fixture.resolve(name).id()).isEqualTo(other.id());
    }

    @Test
    void endlessRedirectsEnd() {
        onLayer(it -> {
            it.getResponseHeaders().set("Location", layerPath);
            return TestRegistry.send(it, 302, new byte[0]);
        });

        assertRefused(name, "redirects more than 10 times");
    }
}
