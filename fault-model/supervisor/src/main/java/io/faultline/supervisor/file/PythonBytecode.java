package io.faultline.supervisor.file;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The name of a file in which CPython looks for the bytecode of a module (PEP 3147 and PEP 488).
///
/// Guests never see the real `__pycache__` directories, whose contents depend on what has run
/// outside the simulation. Instead, every such file exists, as in an image that was compiled when
/// it was built.
///
/// @param sourcePath the guest's name of the module's source
/// @param interpreterTag names the interpreter, as in `cpython-311`
/// @param optimizationLevel the number of `-O` options
public record PythonBytecode(String sourcePath, String interpreterTag, int optimizationLevel) {

    public static final String CACHE_DIRECTORY = "__pycache__";

    private static final String CACHE_PATH_COMPONENT = "/" + CACHE_DIRECTORY;
    private static final String TAG_PREFIX = "cpython-";
    private static final List<String> SUFFIXES = List.of(".pyc", ".opt-1.pyc", ".opt-2.pyc");

    /// Provides the bytecode of a module. It must depend on nothing but the interpreter, the
    /// source's text and the arguments.
    @FunctionalInterface
    public interface Compiler {

        Compiler NONE = (_, _, _, _) -> Optional.empty();

        /// @param isChecked whether the interpreter compares the source's hash before it uses the
        ///   bytecode (PEP 552)
        /// @return a real file; empty if this interpreter cannot compile the source
        Optional<Path> compile(
                PythonBytecode wanted, Path interpreter, Path source, boolean isChecked);
    }

    /// Whether a name is that of a `__pycache__` directory, or of a file in one.
    static boolean isCachePath(String name) {
        return name.endsWith(CACHE_PATH_COMPONENT) || name.contains(CACHE_PATH_COMPONENT + "/");
    }

    /// Empty for the name of any other file.
    static Optional<PythonBytecode> parse(String name) {
        int file = name.lastIndexOf('/');
        int tag = name.lastIndexOf("." + TAG_PREFIX);
        if (tag < file
                || !name.startsWith(CACHE_PATH_COMPONENT, file - CACHE_PATH_COMPONENT.length())) {
            return Optional.empty();
        }
        int ending = name.indexOf('.', tag + 1);
        int optimization = ending < 0 ? -1 : SUFFIXES.indexOf(name.substring(ending));
        return optimization < 0 || ending < tag + TAG_PREFIX.length() + 2
                ? Optional.empty()
                : Optional.of(
                        new PythonBytecode(
                                name.substring(0, file - CACHE_PATH_COMPONENT.length())
                                        + name.substring(file, tag)
                                        + ".py",
                                name.substring(tag + 1, ending),
                                optimization));
    }

    /// The system's interpreter of this version, for a program that embeds Python.
    String systemInterpreter() {
        var version = interpreterTag.substring(TAG_PREFIX.length());
        return "/usr/bin/python" + version.charAt(0) + "." + version.substring(1);
    }
}
