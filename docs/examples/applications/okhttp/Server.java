import okhttp3.Protocol;
import okhttp3.mockwebserver.Dispatcher;
import okhttp3.mockwebserver.MockResponse;
import okhttp3.mockwebserver.MockWebServer;
import okhttp3.mockwebserver.RecordedRequest;

import java.net.InetAddress;
import java.util.List;

/// An HTTP/2 server that responds with the path of each request.
class Server extends Dispatcher {

    @Override
    public MockResponse dispatch(RecordedRequest request) {
        return new MockResponse().setBody(request.getPath());
    }

    public static void main(String... args) throws Exception {
        var http = new MockWebServer();
        http.setDispatcher(new Server());
        http.setProtocols(List.of(Protocol.H2_PRIOR_KNOWLEDGE));
        http.start(InetAddress.getLocalHost(), 80);
    }
}
