import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/// Requests an order number twice a second.
class Customer {

    public static void main(String... args) throws InterruptedException {
        while (true) {
            try (var in = URI.create("http://shop:8080/orders").toURL().openStream()) {
                System.out.println(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            } catch (IOException e) {
                System.out.println(e);
            }
            Thread.sleep(500);
        }
    }
}
