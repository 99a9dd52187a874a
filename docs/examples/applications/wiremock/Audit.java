import com.github.tomakehurst.wiremock.client.WireMock;
import com.github.tomakehurst.wiremock.verification.LoggedRequest;

import java.util.HashSet;
import java.util.List;

/// Checks every second in WireMock's request journal that no order was charged twice.
public final class Audit {

    private Audit() {}

    public static void main(String[] args) throws InterruptedException {
        var provider = new WireMock("provider", 8080);
        while (true) {
            Thread.sleep(1000);
            check(provider.find(WireMock.postRequestedFor(WireMock.urlEqualTo("/v1/charges"))));
        }
    }

    private static void check(List<LoggedRequest> requests) {
        var keys = new HashSet<String>();
        var charged = new HashSet<String>();
        for (var request : requests) {
            // The provider makes no new charge for an idempotency key that it has seen.
            var key = request.getHeader("Idempotency-Key");
            boolean isCharge = key == null || keys.add(key);
            if (isCharge && !charged.add(request.getBodyAsString())) {
                throw new AssertionError(request.getBodyAsString() + " was charged twice");
            }
        }
        if (!charged.isEmpty()) {
            System.out.println(
                    charged.size() + " orders charged once, in " + requests.size() + " requests");
        }
    }
}
