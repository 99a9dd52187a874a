package sun.net.www.protocol.jar;

import io.faultline.jdk.InPlaceOf;

import sun.net.util.URLUtil;
import sun.net.www.ParseUtil;

import java.io.File;
import java.net.URL;

/// Adds the real path and modification time to the keys of the JDK's cache of open `jar:` files.
/// Simulated programs may have different jars at the same URL, and a build may have replaced one.
public final class OpenJars {

    private OpenJars() {}

    @InPlaceOf(value = URLUtil.class, in = "sun.net.www.protocol.jar.JarFileFactory")
    public static String urlNoFragString(URL url) {
        var name = URLUtil.urlNoFragString(url);
        if (!url.getProtocol().equals("file")) {
            return name;
        }
        var jvm = ProgramThreads.jvm();
        var path = ParseUtil.decode(url.getPath());
        var real = jvm == null || jvm.fileSystem() == null ? path : jvm.fileSystem().real(path);
        long written = ProgramThreads.outside(() -> new File(real).lastModified());
        return real + " of " + written + " as " + name;
    }
}
