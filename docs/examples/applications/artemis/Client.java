import io.faultline.client.Entries;

import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.TextMessage;

import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Sends entries to a queue, and verifies that they are there.
class Client {

    private static final String BROKERS =
            "(tcp://broker1:61616,tcp://broker2:61616)?ha=true&reconnectAttempts=-1&callTimeout=5000";

    /// @param args `write` or `look`
    public static void main(String... args) throws Exception {
        try (var factory = new ActiveMQConnectionFactory(BROKERS);
                var session = factory.createContext()) {
            var queue = session.createQueue("entries");
            if (args[0].equals("write")) {
                var producer = session.createProducer();
                Entries.write(Duration.ofMillis(200), entry -> producer.send(queue, entry));
            } else {
                Entries.verify(List.of("queue"), _ -> look(session));
            }
        }
    }

    private static List<String> look(JMSContext session) throws JMSException {
        try (var browser = session.createBrowser(session.createQueue("entries"))) {
            var entries = new ArrayList<String>();
            for (var message : Collections.list(browser.getEnumeration())) {
                entries.add(((TextMessage) message).getText());
            }
            return entries;
        }
    }
}
