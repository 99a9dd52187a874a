package io.faultline.toolchain.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Names are completed as Docker completes them.
class ImageReferenceTest {

    @ParameterizedTest
    @CsvSource({
        "postgres, docker.io/library/postgres:latest, registry-1.docker.io",
        "index.docker.io/redis:8-Alpine, docker.io/library/redis:8-Alpine, registry-1.docker.io",
        "team/my__app--1:1.0, docker.io/team/my__app--1:1.0, registry-1.docker.io",
        "localhost/app, localhost/app:latest, localhost",
        "Registry.Example:5000/a/b/c, registry.example:5000/a/b/c:latest, registry.example:5000",
        "[::1]:5000/app:1, [::1]:5000/app:1, [::1]:5000"
    })
    void aShortNameExpandsToAFullyQualifiedReference(String text, String complete, String host) {
        assertThat(ImageReference.parse(text))
                .hasToString(complete)
                .extracting(ImageReference::apiHost)
                .isEqualTo(host);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "App",
                "--help",
                "app:",
                "a//b",
                "a/../b",
                "app@sha256:abc",
                "https://a.example/app",
                "a.example:99999/app",
                "app:1 ",
                "app:${TAG}"
            })
    void anInvalidNameIsRefused(String text) {
        assertThatThrownBy(() -> ImageReference.parse(text))
                .isInstanceOf(ImageException.class)
                .hasMessageContaining("not a valid name");
    }
}
