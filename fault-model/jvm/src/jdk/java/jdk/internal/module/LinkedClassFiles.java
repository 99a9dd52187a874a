package jdk.internal.module;

import io.faultline.jdk.InPlaceOf;

import jdk.internal.jimage.BasicImageReader;
import jdk.internal.misc.VM;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.ModuleReader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;

/// Defines the classes of the platform's modules from a runtime image that has the patch linked in.
///
/// A JVM that starts from such an image keeps the installed JDK as its `java.home`, so that
/// programs read the original files and resources. HotSpot loads the boot modules from its own
/// image, but the other class loaders would use that of `java.home`.
public final class LinkedClassFiles {

    private static final String LOADER_CLASS = "jdk.internal.loader.BuiltinClassLoader";

    private LinkedClassFiles() {}

    private static final class Image {

        /// Null unless this JVM has started from a linked image.
        private static final BasicImageReader READER = ProgramThreads.outside(Image::open);

        private static BasicImageReader open() {
            var modules = VM.getSavedProperty("faultline.linked");
            try {
                return modules == null ? null : BasicImageReader.open(Path.of(modules));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @InPlaceOf(value = ModuleReader.class, in = LOADER_CLASS)
    public static Optional<ByteBuffer> read(ModuleReader reader, String name) throws IOException {
        if (Image.READER == null) {
            return reader.read(name);
        }
        var found = reader.find(name);
        return found.isPresent() && found.get().getScheme().equals("jrt")
                ? Optional.of(ByteBuffer.wrap(Image.READER.getResource(found.get().getPath())))
                : reader.read(name);
    }
}
