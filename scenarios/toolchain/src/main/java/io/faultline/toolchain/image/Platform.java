package io.faultline.toolchain.image;

import io.faultline.supervisor.arch.Abi;
import io.faultline.supervisor.arch.Architecture;

import java.util.List;
import java.util.stream.Collectors;

/// The operating system and processor for which an image was built. A part is empty if unknown.
record Platform(String os, String architecture, String variant) {

    private static final Architecture.Names HOST_ARCHITECTURE = Abi.ARCHITECTURE.names();

    /// The only platform that the supervisor runs on this machine.
    static final Platform SUPPORTED =
            new Platform("linux", HOST_ARCHITECTURE.ociArchitecture(), "");

    /// @param json a configuration, or the `platform` of a descriptor
    static Platform of(JsonValue json) {
        return new Platform(
                json.get("os").text(), json.get("architecture").text(), json.get("variant").text());
    }

    boolean isSupported() {
        return (os.isEmpty() || os.equals(SUPPORTED.os))
                && List.of("", SUPPORTED.architecture, HOST_ARCHITECTURE.unameMachine())
                        .contains(architecture);
    }

    /// Whether it runs on every processor of its architecture.
    boolean isBaselineVariant() {
        return variant.isEmpty() || variant.equals(HOST_ARCHITECTURE.ociVariant());
    }

    static ImageException unsupportedError(List<Platform> available) {
        // BuildKit lists its attestations as unknown/unknown.
        var names =
                available.stream()
                        .filter(it -> !it.os.equals("unknown"))
                        .map(Platform::toString)
                        .distinct()
                        .collect(Collectors.joining(", "));
        return names.isEmpty()
                ? ImageException.damaged("it lists no image")
                : ImageException.of(
                        "it is built for %s, but this machine runs only %s; build or pull it with"
                                + " --platform %2$s",
                        names, SUPPORTED);
    }

    @Override
    public String toString() {
        return os + "/" + architecture + (variant.isEmpty() ? "" : "/" + variant);
    }
}
