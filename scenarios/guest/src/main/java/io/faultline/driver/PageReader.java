package io.faultline.driver;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Reads a paginated HTTP list for the test client, by incrementing a page-number query parameter.
///
/// Services number their pages from 0 or from 1, and respond to an out-of-range page with an empty
/// page, an error, or the nearest page again. All of these are handled.
record PageReader(ServiceOperation operation, String pageParameter) {
    private static final int MAX_PAGES = 10_000;

    /// The pages, without any that repeats the one before it.
    List<String> readAllPages(String server, Map<String, String> values)
            throws RequestException, InterruptedException {
        var pages = new ArrayList<String>();
        List<String> previous = List.of();
        for (int number = 0; number < MAX_PAGES; number++) {
            var page = readPage(server, values, number);
            var items = operation.selectValues(page);
            boolean isNew = !items.isEmpty() && !items.equals(previous);
            if (isNew || items.isEmpty()) {
                pages.addAll(page);
            }
            if (!isNew && (number > 1 || number == 1 && items.isEmpty())) {
                return pages;
            }
            previous = items;
        }
        throw RequestException.unreadableResponse(
                "'%s' has more than %s pages; raise their size"
                        .formatted(operation.name(), MAX_PAGES));
    }

    private List<String> readPage(String server, Map<String, String> values, int number)
            throws RequestException, InterruptedException {
        var request = operation.requestTemplate();
        var path = request.requiredText("path");
        var numbered =
                request.with(
                        "path",
                        path + (path.contains("?") ? "&" : "?") + pageParameter + "=" + number);
        try {
            return operation
                    .transport()
                    .send(
                            server,
                            number == 0 ? numbered : numbered.with("mayBeMissing", "true"),
                            values)
                    .documents();
        } catch (RequestException e) {
            if (number == 0 && e.reason() == RequestException.Cause.REJECTED) {
                return List.of();
            }
            throw e;
        }
    }
}
