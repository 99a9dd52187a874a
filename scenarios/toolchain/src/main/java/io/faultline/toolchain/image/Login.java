package io.faultline.toolchain.image;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

/// A user's credentials for a registry.
///
/// @param secret a password, or an OAuth refresh token if [#isRefreshToken]
record Login(String user, String secret) {

    /// The user name with which Docker marks a refresh token.
    static final String REFRESH_TOKEN_USER = "<token>";

    boolean isRefreshToken() {
        return user.equals(REFRESH_TOKEN_USER);
    }

    /// The value of an `Authorization` header.
    String basicAuthorization() {
        return "Basic "
                + Base64.getEncoder()
                        .encodeToString((user + ":" + secret).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String toString() {
        return "a login";
    }
}
