package io.faultline.jdk;

import java.lang.reflect.JdkReflection;
import java.util.Map;

/// Starts the JDK's remote JMX agent before a simulated program's `main`, as the JVM does for the
/// `com.sun.management.jmxremote.port` property.
public final class JmxAgent {

    private static final String PORT_PROPERTY = "com.sun.management.jmxremote.port";
    private static final String CONFIG_FILE_PROPERTY = "com.sun.management.config.file";

    private JmxAgent() {}

    /// Returns the task of a process's main thread.
    static Runnable before(Runnable main, Platform platform) {
        var properties = platform.properties();
        if (!properties.containsKey(PORT_PROPERTY)
                && !properties.containsKey(CONFIG_FILE_PROPERTY)) {
            return main;
        }
        return () -> {
            start();
            main.run();
        };
    }

    private static void start() {
        try {
            var bootstrap = JdkReflection.type("sun.management.jmxremote.ConnectorBootstrap");
            var agent = JdkReflection.type("jdk.internal.agent.Agent");
            var settings =
                    System.getProperty(CONFIG_FILE_PROPERTY) == null
                            ? System.getProperties()
                            : JdkReflection.call(agent, "loadManagementProperties");
            if (((Map<?, ?>) settings).get(PORT_PROPERTY) instanceof String port) {
                JdkReflection.call(bootstrap, "startRemoteConnectorServer", port, settings);
            }
        } catch (AssertionError wrapper) {
            throw startupFailure(wrapper.getCause());
        }
    }

    /// The agent's own errors have a resource key instead of a message.
    private static IllegalStateException startupFailure(Throwable cause) {
        var why = cause.toString();
        if (cause.getClass().getSimpleName().equals("AgentConfigurationError")) {
            var agent = JdkReflection.type("jdk.internal.agent.Agent");
            var key = (String) JdkReflection.callOn(cause, "getError");
            why = (String) JdkReflection.call(agent, "getText", key);
            if (!key.endsWith("set")) { // For "not set" errors, getParams throws.
                why += ": " + String.join(" ", (String[]) JdkReflection.callOn(cause, "getParams"));
            }
        }
        return new IllegalStateException("the JMX agent cannot start: " + why, cause);
    }

    /// The address would be published in the real JVM's performance counters.
    @InPlaceOf(type = "jdk.internal.agent.ConnectorAddressLink", forPrograms = true)
    public static void exportRemote(Map<String, String> properties) {
        // No tool can attach to a simulated process.
    }

    /// A simulated host has one user, so no other can read a password file.
    @InPlaceOf(type = "jdk.internal.agent.FileSystemImpl", forPrograms = true)
    public static boolean isAccessUserOnly0(String path) {
        return true;
    }
}
