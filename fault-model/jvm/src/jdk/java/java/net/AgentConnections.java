package java.net;

import io.faultline.jdk.InPlaceOf;

import jdk.internal.vm.annotation.Hidden;

import java.lang.invoke.MethodHandle;

/// Opens `http:` URLs with the connection class that the agents of the process have transformed.
public final class AgentConnections {

    private AgentConnections() {}

    /// Returns null if the handler's own connection is to be used.
    private static MethodHandle constructor(URLStreamHandler handler) {
        var agents = ProgramAgents.here();
        return agents != null && handler.getClass() == sun.net.www.protocol.http.Handler.class
                ? agents.transformedHttpConnection()
                : null;
    }

    @Hidden
    @InPlaceOf(value = URLStreamHandler.class, in = "java.net.URL")
    public static URLConnection openConnection(URLStreamHandler handler, URL url) throws Throwable {
        var constructor = constructor(handler);
        return constructor == null
                ? handler.openConnection(url)
                : (URLConnection) constructor.invoke(url, (Proxy) null, handler);
    }

    @Hidden
    @InPlaceOf(value = URLStreamHandler.class, in = "java.net.URL")
    public static URLConnection openConnection(URLStreamHandler handler, URL url, Proxy proxy)
            throws Throwable {
        var constructor = constructor(handler);
        return constructor == null
                ? handler.openConnection(url, proxy)
                : (URLConnection) constructor.invoke(url, proxy, handler);
    }
}
