package example;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

import java.util.ArrayList;
import java.util.List;

/** A service whose main class Quarkus generates. It keeps its data in memory. */
@Path("stock")
public class Stock {
    public record Article(String label, int count) {}

    private final List<Article> articles = new ArrayList<>();

    @POST
    public synchronized void add(Article article) {
        articles.add(article);
    }

    @GET
    public synchronized List<Article> all() {
        return List.copyOf(articles);
    }
}
