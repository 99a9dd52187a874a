package io.faultline.toolchain.image;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;

class ImageEvictionTest {

    @TempDir private Path directory;

    private Image load(ImageCache cache, String content) throws IOException {
        var archive =
                new TestImage()
                        .addLayer(new TestLayer().file("a", content))
                        .writeDockerArchive(directory.resolve(content + ".tar"));
        return new SavedImages(cache, ImageLimits.DEFAULT, _ -> {}).load(archive);
    }

    /// A copy under another ID stands for an image that an earlier process has used.
    private static Path copyOf(Image image, String digit, long lastUse) throws IOException {
        var original = image.contentDirectory().getParent();
        var copy = Files.createDirectory(original.resolveSibling(digit.repeat(64)));
        Files.copy(original.resolve("index"), copy.resolve("index"));
        return Files.setLastModifiedTime(copy, FileTime.fromMillis(lastUse));
    }

    @Test
    void theLeastRecentlyUsedImagesAreEvictedUnlessTheyAreInUse() throws IOException {
        var cache = new ImageCache(directory.resolve("cache"), 8);
        var inUse = load(cache, "used");
        var older = copyOf(inUse, "1", 1000);
        var newer = copyOf(inUse, "2", 2000);
        Files.setLastModifiedTime(inUse.contentDirectory().getParent(), FileTime.fromMillis(0));

        load(cache, "next");

        assertThat(older).doesNotExist();
        assertThat(newer).exists();
        assertThat(StoreFixture.describeEntries(inUse)).containsExactly("/a=used");
    }
}
