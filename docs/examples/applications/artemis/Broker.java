import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;

/// Starts the broker that `broker.xml` configures.
class Broker {

    public static void main(String... args) throws Exception {
        new EmbeddedActiveMQ().setConfigResourcePath("file:/broker.xml").start();
    }
}
