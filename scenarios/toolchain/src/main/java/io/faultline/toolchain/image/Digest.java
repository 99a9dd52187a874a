package io.faultline.toolchain.image;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.regex.Pattern;

/// A content digest such as `sha256:…`. Its validated digits are safe in a file name and a URL.
record Digest(String text) {

    private static final Pattern FORMAT =
            Pattern.compile("sha256:[0-9a-f]{64}|sha512:[0-9a-f]{128}");
    private static final String SHA_256 = "sha256";

    Digest {
        if (!isValid(text)) {
            throw ImageException.damaged("'%s' is not a SHA-256 or SHA-512 digest", text);
        }
    }

    static boolean isValid(String text) {
        return FORMAT.matcher(text).matches();
    }

    static Digest of(byte[] content) {
        return new Digest(
                SHA_256 + ":" + HexFormat.of().formatHex(newHasher(SHA_256).digest(content)));
    }

    String algorithm() {
        return text.substring(0, text.indexOf(':'));
    }

    String hex() {
        return text.substring(text.indexOf(':') + 1);
    }

    MessageDigest newHasher() {
        return newHasher(algorithm());
    }

    /// Completes the hash, and compares it.
    boolean matches(MessageDigest hasher) {
        return hex().equals(HexFormat.of().formatHex(hasher.digest()));
    }

    boolean matches(byte[] content) {
        var hasher = newHasher();
        hasher.update(content);
        return matches(hasher);
    }

    private static MessageDigest newHasher(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm.equals(SHA_256) ? "SHA-256" : "SHA-512");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256 and SHA-512", e);
        }
    }

    @Override
    public String toString() {
        return text;
    }
}
