package shop;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

/// Numbers the requests since the start of the server.
@Path("/orders")
public class Orders {

    private int count;

    @GET
    public synchronized String next() {
        return "order " + ++count;
    }
}
