package java.lang;

import io.faultline.jdk.AddedTo;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Keeps the names of dynamic proxy classes deterministic in a class loader that is reused across
/// simulated processes (see [ReusedLoader]).
///
/// The JDK numbers proxy classes in the order of their creation, which depends on the seed. A
/// loader therefore defines one class for each list of interfaces, under an *internal* name, and
/// each process *renames* it to the name that a new loader would give it. Reflection and stack
/// traces show that name. Where the JVM would use the internal one, the run is invalidated.
public final class ProxyNames {

    private static final String PROXY_NAME_PREFIX = "$Proxy";

    private final ReusedLoader loader;

    /// The internal names, by package and interfaces.
    private final Map<String, String> internalNames = new HashMap<>();

    private final Set<String> usedNames = new HashSet<>();

    /// The internal names of the running process's proxies, by their visible names, if these
    /// differ.
    private final Map<String, String> internalNamesByVisibleName = new HashMap<>();

    /// The numbers in both names of each alias.
    private final Set<String> ambiguousNumbers = new HashSet<>();

    private final List<Class<?>> renamedClasses = new ArrayList<>();

    ProxyNames(ReusedLoader loader) {
        this.loader = loader;
    }

    /// Returns the internal name for a proxy class that the JDK is about to generate.
    public static String chooseInternalName(
            ClassLoader loader, String name, List<Class<?>> interfaces) {
        var reused = ReusedLoader.of(loader);
        return reused == null ? name : reused.proxyNames.chooseInternalName(name, interfaces);
    }

    private String chooseInternalName(String name, List<Class<?>> interfaces) {
        var key = name.substring(0, name.lastIndexOf(PROXY_NAME_PREFIX)) + interfaces;
        var internal = internalNames.get(key);
        if (internal == null) {
            internal = usedNames.contains(name) ? name + "_" + usedNames.size() : name;
            internalNames.put(key, internal);
            usedNames.add(internal);
        } else if (loader.hasGeneratedClass(internal)) {
            throw loader.reportDivergence(name);
        }
        if (!internal.equals(name)) {
            internalNamesByVisibleName.put(name, internal);
            ambiguousNumbers.add(proxyNumberAt(name, name.lastIndexOf(PROXY_NAME_PREFIX)));
            ambiguousNumbers.add(proxyNumberAt(internal, internal.lastIndexOf(PROXY_NAME_PREFIX)));
        }
        return internal;
    }

    /// Returns the result of [#chooseInternalName] for a visible name.
    public static String internalNameOf(ClassLoader loader, String name) {
        var reused = ReusedLoader.of(loader);
        return reused == null
                ? name
                : reused.proxyNames.internalNamesByVisibleName.getOrDefault(name, name);
    }

    /// Gives a proxy class that has just been defined its visible name.
    public static void rename(Class<?> type, String name) {
        ReusedLoader.of(type.getClassLoader()).proxyNames.renamedClasses.add(type);
        setName(type, name.intern());
    }

    /// The hash code of a class is that of its name.
    private static void setName(Class<?> type, String name) {
        type.name = name;
        type.faultlineCode = 0;
    }

    /// Restores the internal names. No map may have the classes as keys any more.
    void restoreInternalNames() {
        renamedClasses.forEach(type -> setName(type, null));
        renamedClasses.clear();
        internalNamesByVisibleName.clear();
        ambiguousNumbers.clear();
    }

    /// Invalidates the run if a text that goes to or comes from the JVM names a renamed proxy.
    static void checkNoRenamedProxy(String text) {
        if (text != null && text.contains(PROXY_NAME_PREFIX)) {
            var reused = ReusedLoader.here();
            if (reused != null && reused.proxyNames.hasAmbiguousName(text)) {
                reused.reuseCallbacks.invalidateRun();
            }
        }
    }

    /// The JVM would resolve such a name in a generated class.
    void checkNoRenamedProxy(byte[] classFile) {
        if (!ambiguousNumbers.isEmpty()) {
            checkNoRenamedProxy(new String(classFile, StandardCharsets.ISO_8859_1));
        }
    }

    /// The JVM has put internal names into the messages of these exceptions.
    static void checkNoRenamedProxy(Throwable thrown) {
        if (thrown instanceof ClassCastException
                || thrown instanceof ArrayStoreException
                || thrown instanceof LinkageError) {
            checkNoRenamedProxy(thrown.detailMessage);
        }
    }

    @AddedTo(Throwable.class)
    public static String getMessage(Throwable thrown) {
        if (ClassGuards.hasDefinedGuardedClass) {
            checkNoRenamedProxy(thrown);
        }
        return thrown.detailMessage;
    }

    /// An array class keeps its name, which contains the internal name of its elements.
    static void onArrayNamed(String name) {
        var reused = name.contains(PROXY_NAME_PREFIX) ? ReusedLoader.here() : null;
        if (reused != null) {
            checkNoRenamedProxy(name);
            reused.reuseCallbacks.retire();
        }
    }

    private boolean hasAmbiguousName(String text) {
        for (int at = text.indexOf(PROXY_NAME_PREFIX);
                at >= 0;
                at = text.indexOf(PROXY_NAME_PREFIX, at + 1)) {
            if (ambiguousNumbers.contains(proxyNumberAt(text, at))) {
                return true;
            }
        }
        return false;
    }

    /// Includes letters, so that `$Proxy1BeanInfo` is not taken for `$Proxy1`.
    private static String proxyNumberAt(String text, int prefix) {
        int start = prefix + PROXY_NAME_PREFIX.length();
        int end = start;
        while (end < text.length() && Character.isLetterOrDigit(text.charAt(end))) {
            end++;
        }
        return text.substring(start, end);
    }
}
