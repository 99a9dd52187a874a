package jdk.internal.module;

import io.faultline.jdk.InPlaceOf;

import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleReader;
import java.net.URI;
import java.util.Optional;

/// Gives a simulated program the unpatched JDK class files when it reads them as resources, as
/// bytecode libraries do. The patched ones are in a jar that it cannot open.
public final class OriginalClassFiles {

    private static final String LOADER_CLASS = "jdk.internal.loader.BuiltinClassLoader";

    private OriginalClassFiles() {}

    private static ModuleReader unpatchedReader(ModuleReader reader) throws IOException {
        return reader instanceof ModulePatcher.PatchedModuleReader patched
                ? patched.delegate()
                : reader;
    }

    @InPlaceOf(value = ModuleReader.class, in = LOADER_CLASS, forPrograms = true)
    public static Optional<URI> find(ModuleReader reader, String name) throws IOException {
        return unpatchedReader(reader).find(name);
    }

    @InPlaceOf(value = ModuleReader.class, in = LOADER_CLASS, forPrograms = true)
    public static Optional<InputStream> open(ModuleReader reader, String name) throws IOException {
        return unpatchedReader(reader).open(name);
    }
}
