package java.net;

import io.faultline.jdk.InPlaceOf;

import jdk.internal.vm.annotation.Hidden;

import java.lang.invoke.MethodHandle;

/// Lets the Java agents of a simulated process instrument HTTP calls, by opening `http:` URLs with
/// the process's own transformed copy of `HttpURLConnection`.
public final class AgentConnections {

    private AgentConnections() {}

    /// Returns null if the handler's own connection is to be used.
    private static MethodHandle transformedConnectionConstructor(URLStreamHandler handler) {
        var agents = ProgramAgents.here();
        return agents != null && handler.getClass() == sun.net.www.protocol.http.Handler.class
                ? agents.transformedHttpConnectionConstructor()
                : null;
    }

    @Hidden
    @InPlaceOf(value = URLStreamHandler.class, in = "java.net.URL")
    public static URLConnection openConnection(URLStreamHandler handler, URL url) throws Throwable {
        var constructor = transformedConnectionConstructor(handler);
        return constructor == null
                ? handler.openConnection(url)
                : (URLConnection) constructor.invoke(url, (Proxy) null, handler);
    }

    @Hidden
    @InPlaceOf(value = URLStreamHandler.class, in = "java.net.URL")
    public static URLConnection openConnection(URLStreamHandler handler, URL url, Proxy proxy)
            throws Throwable {
        var constructor = transformedConnectionConstructor(handler);
        return constructor == null
                ? handler.openConnection(url, proxy)
                : (URLConnection) constructor.invoke(url, proxy, handler);
    }
}
