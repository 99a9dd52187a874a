import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.logbuffer.FragmentHandler;

import org.agrona.ExpandableArrayBuffer;

/// Publishes or prints a stream of numbered ticks over UDP, with an embedded media driver.
class Ticker {

    private static final String CHANNEL = "aeron:udp?endpoint=subscriber:40123|term-length=64k";
    private static final int STREAM = 10;

    /// @param args `publish` or `subscribe`
    public static void main(String... args) throws InterruptedException {
        var settings =
                new MediaDriver.Context()
                        .threadingMode(ThreadingMode.SHARED)
                        .dirDeleteOnStart(true);
        try (var _ = MediaDriver.launch(settings);
                var aeron = Aeron.connect()) {
            if (args[0].equals("publish")) {
                publish(aeron.addPublication(CHANNEL, STREAM));
            } else {
                print(aeron.addSubscription(CHANNEL, STREAM));
            }
        }
    }

    private static void publish(Publication ticks) throws InterruptedException {
        var message = new ExpandableArrayBuffer();
        int next = 1;
        while (true) {
            int length = message.putStringAscii(0, "tick " + next);
            if (ticks.offer(message, 0, length) > 0) {
                next++;
            }
            Thread.sleep(100);
        }
    }

    private static void print(Subscription ticks) throws InterruptedException {
        FragmentHandler printer =
                (buffer, offset, _, _) -> System.out.println(buffer.getStringAscii(offset));
        while (true) {
            ticks.poll(printer, 16);
            Thread.sleep(20);
        }
    }
}
