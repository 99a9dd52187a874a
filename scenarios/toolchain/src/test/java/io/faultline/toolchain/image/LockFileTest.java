package io.faultline.toolchain.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The format of `faultline.lock`.
class LockFileTest {

    private static final Digest DIGEST = Digest.of(new byte[0]);
    private static final ImageReference REDIS = ImageReference.parse("redis:8");

    @TempDir private Path directory;

    private Path file() {
        return directory.resolve("faultline.lock");
    }

    @Test
    void pinsAreSortedWithOneLineEach() throws IOException {
        for (var name : List.of("redis:8", "[::1]:5000/app", "a.example/app:1")) {
            new LockFile(file())
                    .pin(ImageReference.parse(name), DIGEST, directory.resolve("mutex"));
        }

        assertThat(Files.readString(file()).replace(DIGEST.text(), "DIGEST"))
                .isEqualTo(
                        """
                        # Faultline pins container images here. Commit this file.
                        # To update an image, delete its line and run the scenario.
                        images:
                          '[::1]:5000/app:latest': DIGEST
                          a.example/app:1: DIGEST
                          docker.io/library/redis:8: DIGEST
                        """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aFileFromWindowsIsRead(Charset charset) throws IOException {
        Files.writeString(file(), "\uFEFFimages:\r\n  redis:8: " + DIGEST + "\r\n", charset);

        assertThat(new LockFile(file()).findPin(REDIS)).contains(DIGEST);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "# comment\n", "images:\n"})
    void anEmptyFilePinsNothing(String text) throws IOException {
        Files.writeString(file(), text);

        assertThat(new LockFile(file()).findPin(REDIS)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    images:~  redis:8: 17                          | :2:12: '17' is not a digest
                    images:~  Redis: DIGEST                        | :2:3: this is not the name of an image
                    images:~  redis: DIGEST~  redis:latest: DIGEST | :3:3: docker.io/library/redis:latest is pinned twice
                    image:~  redis: DIGEST                         | :1:1: the only key must be 'images'
                    images: [redis]                                | :1:9: this is not a mapping
                    images:~<<<<<<< HEAD~  redis: DIGEST           | :3:8: this is not valid YAML
                    """)
    void aMistakeIsReportedWithItsPosition(String text, String message) throws IOException {
        Files.writeString(file(), text.replace('~', '\n').replace("DIGEST", DIGEST.text()));

        assertThatThrownBy(() -> new LockFile(file()).findPin(REDIS))
                .isInstanceOf(ImageException.class)
                .hasMessageStartingWith(file() + message);
    }
}
