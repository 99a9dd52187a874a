package io.faultline.toolchain.image;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// The name of an image in a registry, completed as Docker completes it.
///
/// @param registry the host, with its port if it has one
/// @param digest if present, the tag has no effect
record ImageReference(String registry, String repository, String tag, Optional<Digest> digest) {

    static final String DOCKER_HUB = "docker.io";

    private static final int MAX_LENGTH = 255;
    private static final int MAX_PORT = 65_535;
    private static final Pattern HOST =
            Pattern.compile("(?:[a-zA-Z0-9][a-zA-Z0-9.-]*|\\[[0-9a-fA-F:]+])(?::(\\d{1,5}))?");

    /// These two are the grammars of the OCI distribution specification.
    private static final Pattern REPOSITORY_COMPONENT =
            Pattern.compile("[a-z0-9]+((\\.|_|__|-+)[a-z0-9]+)*");

    private static final Pattern TAG = Pattern.compile("[a-zA-Z0-9_][a-zA-Z0-9._-]{0,127}");

    static ImageReference parse(String text) {
        int at = text.indexOf('@');
        var digest = Optional.of(text.substring(at + 1)).filter(_ -> at >= 0);
        var name = at < 0 ? text : text.substring(0, at);
        var tag = "latest";
        int colon = name.lastIndexOf(':');
        if (colon > name.lastIndexOf('/')) {
            tag = name.substring(colon + 1);
            name = name.substring(0, colon);
        }
        var parts = new ArrayList<>(List.of(name.split("/", -1)));
        var registry =
                parts.size() > 1 && isHost(parts.getFirst())
                        ? canonicalRegistry(parts.removeFirst())
                        : DOCKER_HUB;
        var host = HOST.matcher(registry);
        if (name.length() > MAX_LENGTH
                || !host.matches()
                || host.group(1) != null && Integer.parseInt(host.group(1)) > MAX_PORT
                || !parts.stream().allMatch(REPOSITORY_COMPONENT.asMatchPredicate())
                || !TAG.matcher(tag).matches()
                || !digest.stream().allMatch(Digest::isValid)) {
            throw ImageException.of(
                    "it is not a valid name; write [REGISTRY/]NAME[:TAG][@sha256:DIGEST] with NAME"
                            + " in lower case, or a path that starts with ./ or ends with .tar");
        }
        if (registry.equals(DOCKER_HUB) && parts.size() == 1) {
            parts.addFirst("library");
        }
        return new ImageReference(registry, String.join("/", parts), tag, digest.map(Digest::new));
    }

    private static boolean isHost(String part) {
        return part.contains(".") || part.contains(":") || part.equals("localhost");
    }

    static String canonicalRegistry(String host) {
        var lower = host.toLowerCase(Locale.ROOT);
        return lower.equals("index.docker.io") || lower.equals("registry-1.docker.io")
                ? DOCKER_HUB
                : lower;
    }

    /// A reference for messages, without the password of a mistaken `user:password@host/name`.
    static String withoutCredentials(String text) {
        int at = text.replaceFirst("@sha\\d+:\\w*$", "").lastIndexOf('@');
        return at < 0 ? text : "…" + text.substring(at);
    }

    /// The host that serves the registry's API.
    String apiHost() {
        return registry.equals(DOCKER_HUB) ? "registry-1.docker.io" : registry;
    }

    ImageReference pinnedTo(Digest pin) {
        return new ImageReference(registry, repository, tag, Optional.of(pin));
    }

    @Override
    public String toString() {
        return registry + "/" + repository + digest.map(it -> "@" + it).orElse(":" + tag);
    }
}
