package io.faultline.toolchain.image;

/// A reference from a manifest or an index to a blob.
///
/// @param tag the name of an image in an OCI directory, or empty
record Descriptor(Digest digest, long size, Platform platform, String tag) {

    static Descriptor of(JsonValue json) {
        var digest = new Digest(json.get("digest").text());
        long size =
                json.get("size")
                        .number()
                        .filter(it -> it >= 0)
                        .orElseThrow(() ->
                                ImageException.damaged(
                                        "the descriptor of %s has no valid size", digest));
        return new Descriptor(
                digest,
                size,
                Platform.of(json.get("platform")),
                json.get("annotations").get("org.opencontainers.image.ref.name").text());
    }

    /// Returns the content, if it is the one described.
    byte[] verifyContent(byte[] content) {
        if (content.length != size || !digest.matches(content)) {
            throw mismatchError();
        }
        return content;
    }

    ImageException mismatchError() {
        return ImageException.damaged("the blob %s does not match its digest and size", digest);
    }
}
