package io.faultline.toolchain.image;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// A saved image in a directory.
final class DirectoryLayout extends ImageLayout {

    private final Path directory;

    DirectoryLayout(Path directory) {
        this.directory = directory;
    }

    @Override
    boolean hasFile(String name) {
        return Files.isRegularFile(directory.resolve(name));
    }

    @Override
    InputStream openFile(String name) throws IOException {
        return Files.newInputStream(directory.resolve(name));
    }
}
