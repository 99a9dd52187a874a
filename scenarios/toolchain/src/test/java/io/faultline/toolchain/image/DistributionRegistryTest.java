package io.faultline.toolchain.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.toolchain.BuildEnvironment;
import io.faultline.toolchain.CacheEntry;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Reads what `skopeo` writes, and pulls from the reference registry on loopback, with a login.
@Tag("slow")
@Tag("packages")
class DistributionRegistryTest {

    private static final String LISTENING = "listening on ";

    /// The password is `secret`.
    private static final String HTPASSWD =
            "ann:$2y$04$abcdefghijklmnopqrstuu2r9OfJnfCsdneAXAGHnS4UpFFP8WIrW\n";

    private StoreFixture fixture;
    private Image expected;

    @BeforeEach
    void writeImage(@TempDir Path directory) throws IOException {
        boolean isInstalled =
                Stream.of("skopeo", "docker-registry")
                        .allMatch(it -> BuildEnvironment.current().findCommand(it).isPresent());
        Assumptions.assumeTrue(
                isInstalled || Boolean.getBoolean("servers.required"),
                "skopeo or docker-registry is not on the PATH");
        fixture = new StoreFixture(directory);
        var base =
                new TestLayer()
                        .file("etc/motd", "hello")
                        .owner(70, 70)
                        .file("old", "")
                        .symlink("link", "etc");
        new TestImage()
                .layer(base)
                .layer(base)
                .layer(new TestLayer().whiteout("old").file("link/new", "2"))
                .command("serve")
                .writeDirectory(fixture.project.resolve("oci"));
        expected = fixture.resolve("./oci");
        CacheEntry.delete(fixture.cache.directory());
    }

    private void skopeo(String arguments) throws Exception {
        var process =
                new ProcessBuilder(("skopeo --insecure-policy " + arguments).split(" "))
                        .directory(fixture.project.toFile())
                        .redirectErrorStream(true)
                        .start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    private void assertIsExpected(Image image) throws IOException {
        assertThat(image.entries()).isEqualTo(expected.entries());
        assertThat(image.config()).isEqualTo(expected.config());
        assertThat(StoreFixture.listing(image))
                .containsExactly("/etc/", "/etc/motd=hello", "/etc/new=2", "/link -> etc");
    }

    @ParameterizedTest
    @ValueSource(strings = {"docker-archive", "oci-archive"})
    void anArchiveOfSkopeoIsRead(String format) throws Exception {
        skopeo("copy oci:oci " + format + ":app.tar");

        assertIsExpected(fixture.resolve("app.tar"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--format=oci", "--format=v2s2", "--dest-compress-format=zstd"})
    void aPushedImageIsPulledWithItsDigest(String option) throws Exception {
        var settings =
                fixture.write(
                        "registry.yaml",
                        """
                        version: 0.1
                        log: { level: info }
                        http: { addr: '127.0.0.1:0' }
                        storage: { filesystem: { rootdirectory: '%s' } }
                        auth: { htpasswd: { realm: test, path: '%s' } }
                        """
                                .formatted(
                                        fixture.root.resolve("storage"),
                                        fixture.write("users", HTPASSWD)));
        var registry =
                new ProcessBuilder("docker-registry", "serve", settings.toString())
                        .redirectErrorStream(true)
                        .start();
        try {
            var line =
                    registry.inputReader()
                            .lines()
                            .filter(it -> it.contains(LISTENING))
                            .findFirst()
                            .orElseThrow();
            var address =
                    line.substring(line.indexOf(LISTENING) + LISTENING.length()).split("\"")[0];
            var logins = fixture.root.resolve("auth.json");
            fixture.environment.put("REGISTRY_AUTH_FILE", logins.toString());
            skopeo(
                    "login --tls-verify=false --authfile %s -u ann -p secret %s"
                            .formatted(logins, address));
            skopeo(
                    "copy %s --dest-tls-verify=false --authfile %s --digestfile digest oci:oci docker://%s/team/app:1"
                            .formatted(option, logins, address));

            var pulled = fixture.resolve(address + "/team/app:1");

            assertIsExpected(pulled);
            assertThat(pulled.digest())
                    .contains(Files.readString(fixture.project.resolve("digest")));
        } finally {
            registry.destroyForcibly().waitFor();
        }
    }
}
