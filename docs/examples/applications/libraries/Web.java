import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;

/// Vert.x: a web server that answers after 100 ms, and a client with timers and blocking code.
class Web {

    public static void main(String[] arguments) {
        var vertx = Vertx.vertx();
        if (arguments.length == 0) {
            vertx.createHttpServer()
                    .requestHandler(request ->
                            vertx.setTimer(
                                    100,
                                    timer -> request.response().end("you ask " + request.path())))
                    .listen(8080);
            return;
        }
        vertx.executeBlocking(
                        () -> {
                            Thread.sleep(500);
                            return "blocked";
                        })
                .compose(done ->
                        vertx.createHttpClient()
                                .request(HttpMethod.GET, 8080, arguments[0], "/why"))
                .compose(HttpClientRequest::send)
                .compose(HttpClientResponse::body)
                .onComplete(answer -> {
                    System.out.println(answer.result());
                    vertx.close();
                });
    }
}
