import jakarta.jms.JMSException;
import jakarta.jms.Session;

import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.broker.BrokerService;
import org.apache.activemq.store.SharedFileLocker;
import org.apache.activemq.store.kahadb.KahaDBPersistenceAdapter;

import java.io.File;
import java.time.Duration;

/// Embeds an ActiveMQ broker, and sends it a persistent message every second. It exits after any
/// error, so that its supervisor restarts it.
class Broker {

    private static void start() throws Exception {
        var locker = new SharedFileLocker();
        locker.setFailIfLocked(Boolean.getBoolean("failIfLocked"));
        var store = new KahaDBPersistenceAdapter();
        store.setDirectory(new File("kahadb"));
        store.setJournalMaxFileLength(1 << 20);
        store.setLocker(locker);
        var broker = new BrokerService();
        broker.setUseJmx(false);
        broker.setPersistenceAdapter(store);
        broker.start();
    }

    private static void send() throws JMSException, InterruptedException {
        var factory = new ActiveMQConnectionFactory("vm://localhost?create=false");
        try (var connection = factory.createConnection()) {
            var session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            var producer = session.createProducer(session.createQueue("orders"));
            while (true) {
                producer.send(session.createTextMessage("order"));
                System.out.println("stored a message");
                Thread.sleep(Duration.ofSeconds(1));
            }
        }
    }

    public static void main(String... args) {
        try {
            start();
            send();
        } catch (Exception e) {
            System.err.println("ERROR " + e);
            System.exit(1);
        }
    }
}
