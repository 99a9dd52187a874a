import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;

/// A broker as `broker.xml` describes it.
class Broker {

    public static void main(String... args) throws Exception {
        new EmbeddedActiveMQ().setConfigResourcePath("file:/broker.xml").start();
    }
}
