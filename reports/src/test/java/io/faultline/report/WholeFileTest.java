package io.faultline.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.report.json.Json;

import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A file is there whole or not at all.
class WholeFileTest {

    @TempDir private Path folder;

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void nothingIsThereUnderItsNameUntilAllIsWritten() throws IOException {
        var file = folder.resolve("file");
        WholeFile.write(
                file,
                out -> {
                    out.write(bytes("some"));
                    out.flush();
                    assertThat(file).doesNotExist();
                    out.write(bytes(" more"));
                });
        assertThat(file).hasContent("some more");
        assertThat(folder).isDirectoryNotContaining("glob:**.part");
    }

    @Test
    void whatWasThereBeforeStaysUntilThen() throws IOException {
        var file = WholeFile.write(folder.resolve("file"), "old");
        WholeFile.writeDurably(
                file,
                out -> {
                    out.write(bytes("new"));
                    out.flush();
                    assertThat(file).hasContent("old");
                });
        assertThat(file).hasContent("new");
    }

    @Test
    void whoFailsMidwayLeavesNothingBehind() throws IOException {
        var file = WholeFile.write(folder.resolve("file"), "old");
        assertThatThrownBy(() ->
                        WholeFile.write(
                                file,
                                out -> {
                                    out.write(bytes("half"));
                                    throw new IOException("disk full");
                                }))
                .hasMessage("disk full");
        assertThat(file).hasContent("old");
        assertThat(folder).isDirectoryNotContaining("glob:**.part");
    }

    @Test
    void aLinkStaysOneAndLeadsToWhatIsWritten() throws IOException {
        var file = WholeFile.write(folder.resolve("file"), "old");
        var link = Files.createSymbolicLink(folder.resolve("link"), file);
        WholeFile.write(link, "new");
        assertThat(link).isSymbolicLink().hasContent("new");
        assertThat(file).hasContent("new");
    }

    @Test
    void whatIsNoFileIsWrittenToAndNotReplaced() throws IOException {
        var device = Path.of("/dev/null");
        var link = Files.createSymbolicLink(folder.resolve("link"), device);
        WholeFile.write(link, "new");
        assertThat(link).isSymbolicLink();
        assertThat(Files.isRegularFile(device)).isFalse();
    }

    /// Jackson wraps the error in one of its own.
    @Test
    @EnabledOnOs(OS.LINUX)
    void aFullDiskIsAnErrorThatNamesTheFile() throws IOException {
        var full = Files.createSymbolicLink(folder.resolve("full"), Path.of("/dev/full"));
        WholeFile.Content json =
                out -> {
                    try (var written = Json.compact(out)) {
                        written.writeString("x".repeat(100_000));
                    }
                };
        for (var content : List.of(json, out -> out.write('x'))) {
            assertThatThrownBy(() -> WholeFile.write(full, content))
                    .isInstanceOf(FileSystemException.class)
                    .hasMessage(full + ": No space left on device");
        }
    }

    /// The virtual machine notes what it forces to the disk.
    @Test
    void aDurableFileIsForcedToTheDiskBeforeItHasItsNameAndItsFolderAfterwards() throws Exception {
        var file = folder.toRealPath().resolve("durable.txt");
        var notes = folder.resolve("events.jfr");
        try (var recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            WholeFile.writeDurably(file, out -> out.write('a'));
            recording.stop();
            recording.dump(notes);
        }
        assertThat(RecordingFile.readAllEvents(notes))
                .filteredOn(event -> event.getEventType().getName().equals("jdk.FileForce"))
                .extracting(event -> event.getString("path"))
                .satisfiesExactly(
                        written -> assertThat(written).startsWith(file + ".").endsWith(".part"),
                        named -> assertThat(named).isEqualTo(file.getParent().toString()));
    }

    /// Programs in two containers may have the same number.
    @Test
    void noTwoProgramsWriteTheSamePart() throws Exception {
        var file = folder.resolve("a.txt");
        assertThat(WholeFile.part(file)).isNotEqualTo(WholeFile.part(file));
    }
}
