package io.faultline.toolchain.image;

import com.github.luben.zstd.Zstd;

import io.faultline.report.json.JsonObject;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/// Builds a container image for a test, and writes it as an archive or an OCI directory. The same
/// calls give the same bytes.
///
/// ```java
/// new TestImage()
///         .layer(new TestLayer().executable("bin/server", server).directory("data").owner(70, 70))
///         .entrypoint("/bin/server")
///         .writeDockerArchive(directory.resolve("app.tar"));
/// ```
public final class TestImage {

    static final String MANIFEST_MEDIA_TYPE = "application/vnd.oci.image.manifest.v1+json";
    static final String INDEX_MEDIA_TYPE = "application/vnd.oci.image.index.v1+json";

    private final List<byte[]> layers = new ArrayList<>();
    private final JsonObject config = new JsonObject();
    private String architecture = Platform.SUPPORTED.architecture();
    private String variant = "";
    private Compression compression = Compression.GZIP;

    public TestImage addLayer(TestLayer layer) {
        return addLayer(layer.toTar());
    }

    /// @param tar uncompressed
    public TestImage addLayer(byte[] tar) {
        layers.add(tar);
        return this;
    }

    public TestImage entrypoint(String... words) {
        return config("Entrypoint", List.of(words));
    }

    public TestImage command(String... words) {
        return config("Cmd", List.of(words));
    }

    /// @param variables each as `NAME=value`
    public TestImage environment(String... variables) {
        return config("Env", List.of(variables));
    }

    public TestImage user(String user) {
        return config("User", user);
    }

    public TestImage workingDirectory(String path) {
        return config("WorkingDir", path);
    }

    public TestImage stopSignal(String signal) {
        return config("StopSignal", signal);
    }

    /// @param ports such as `80/tcp`
    public TestImage exposedPorts(String... ports) {
        return config("ExposedPorts", jsonKeySet(ports));
    }

    public TestImage volumes(String... paths) {
        return config("Volumes", jsonKeySet(paths));
    }

    /// @param test such as `CMD-SHELL` and a command
    public TestImage healthCheck(Duration interval, String... test) {
        return config(
                "Healthcheck",
                new JsonObject().with("Test", List.of(test)).with("Interval", interval.toNanos()));
    }

    /// Sets any member of the configuration's `config` object.
    public TestImage config(String name, Object value) {
        config.with(name, value);
        return this;
    }

    public TestImage platform(String otherArchitecture, String otherVariant) {
        architecture = otherArchitecture;
        variant = otherVariant;
        return this;
    }

    TestImage compression(Compression ofLayers) {
        compression = ofLayers;
        return this;
    }

    public String id() {
        return Digest.of(configurationBlob()).text();
    }

    /// Writes the archive of `docker save` before Docker 25.
    public Path writeDockerArchive(Path file) throws IOException {
        return Files.write(file, tar(dockerFiles()));
    }

    public Path writeOciDirectory(Path directory) throws IOException {
        for (var file : ociFiles().entrySet()) {
            Files.createDirectories(directory.resolve(file.getKey()).getParent());
            Files.write(directory.resolve(file.getKey()), file.getValue());
        }
        return directory;
    }

    Map<String, byte[]> dockerFiles() {
        var files = new LinkedHashMap<String, byte[]>();
        layers.forEach(it -> files.put(Digest.of(it).hex() + "/layer.tar", it));
        var name = Digest.of(configurationBlob()).hex() + ".json";
        files.put(name, configurationBlob());
        files.put(
                "manifest.json",
                dockerManifest(
                        name,
                        layers.stream().map(it -> Digest.of(it).hex() + "/layer.tar").toList()));
        return files;
    }

    static byte[] dockerManifest(String configuration, List<String> layers) {
        var image =
                new JsonObject()
                        .with("Config", configuration)
                        .with("RepoTags", List.of("app:latest"))
                        .with("Layers", layers);
        return ("[" + image.toCompactJson() + "]").getBytes(StandardCharsets.UTF_8);
    }

    Map<String, byte[]> ociFiles() {
        var files = new LinkedHashMap<String, byte[]>();
        blobs().forEach(it -> files.put(blobPath(it), it));
        files.put(blobPath(manifest()), manifest());
        files.put(
                "index.json",
                index(
                        List.of(
                                descriptor(MANIFEST_MEDIA_TYPE, manifest())
                                        .with(
                                                "annotations",
                                                new JsonObject()
                                                        .with(
                                                                "org.opencontainers.image.ref.name",
                                                                "latest")))));
        files.put("oci-layout", bytes(new JsonObject().with("imageLayoutVersion", "1.0.0")));
        return files;
    }

    static String blobPath(byte[] blob) {
        return "blobs/sha256/" + Digest.of(blob).hex();
    }

    static byte[] tar(Map<String, byte[]> files) {
        var archive = new TestLayer();
        files.forEach(archive::file);
        return archive.toTar();
    }

    byte[] configurationBlob() {
        var diffIds = layers.stream().map(it -> Digest.of(it).text()).toList();
        return bytes(
                platform()
                        .with("config", config)
                        .with(
                                "rootfs",
                                new JsonObject().with("type", "layers").with("diff_ids", diffIds)));
    }

    JsonObject platform() {
        return new JsonObject()
                .with("architecture", architecture)
                .with("os", "linux")
                .with("variant", Optional.of(variant).filter(it -> !it.isEmpty()));
    }

    /// The configuration, and then the compressed layers.
    List<byte[]> blobs() {
        return Stream.concat(
                        Stream.of(configurationBlob()),
                        layers.stream().map(it -> compress(it, compression)))
                .toList();
    }

    byte[] manifest() {
        var type =
                "application/vnd.oci.image.layer.v1.tar"
                        + (compression == Compression.NONE
                                ? ""
                                : "+" + compression.name().toLowerCase(Locale.ROOT));
        return bytes(
                new JsonObject()
                        .with("schemaVersion", 2)
                        .with("mediaType", MANIFEST_MEDIA_TYPE)
                        .with(
                                "config",
                                descriptor(
                                        "application/vnd.oci.image.config.v1+json",
                                        configurationBlob()))
                        .with(
                                "layers",
                                blobs().stream().skip(1).map(it -> descriptor(type, it)).toList()));
    }

    static byte[] index(List<JsonObject> manifests) {
        return bytes(
                new JsonObject()
                        .with("schemaVersion", 2)
                        .with("mediaType", INDEX_MEDIA_TYPE)
                        .with("manifests", manifests));
    }

    static JsonObject descriptor(String mediaType, byte[] blob) {
        return new JsonObject()
                .with("mediaType", mediaType)
                .with("digest", Digest.of(blob).text())
                .with("size", blob.length);
    }

    static byte[] compress(byte[] content, Compression compression) {
        if (compression != Compression.GZIP) {
            return compression == Compression.ZSTD ? Zstd.compress(content) : content;
        }
        var bytes = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(bytes)) {
            out.write(content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    static byte[] bytes(JsonObject json) {
        return json.toCompactJson().getBytes(StandardCharsets.UTF_8);
    }

    private static JsonObject jsonKeySet(String... names) {
        var set = new JsonObject();
        Stream.of(names).forEach(it -> set.with(it, new JsonObject()));
        return set;
    }
}
