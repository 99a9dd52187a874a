package io.faultline.driver;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Detects that an HTTP response is only one page of a longer list, from its `Link` header or from
/// common JSON fields, so that the test client does not mistake the other pages for lost data.
final class Pagination {

    private static final List<String> HAS_MORE_FIELDS =
            List.of("hasNext", "hasMore", "has_more", "has_next");
    private static final List<String> CURSOR_FIELDS =
            List.of("next", "nextPageToken", "nextCursor", "next_cursor", "next_page_token");

    private Pagination() {}

    /// Whether a `Link` header (RFC 8288) has the relation `next`.
    static boolean linksToNextPage(List<String> headers) {
        return headers.stream()
                .flatMap(it -> Stream.of(it.split("[;,]")))
                .map(it -> it.split("=", 2))
                .filter(it -> it.length == 2 && it[0].strip().equalsIgnoreCase("rel"))
                .anyMatch(it ->
                        List.of(it[1].strip().toLowerCase(Locale.ROOT).split("[\" ]"))
                                .contains("next"));
    }

    /// Whether a JSON object has a field that announces a further page.
    static boolean hasNextPageField(String body) {
        var fields = ResponseShape.parseFields(body);
        return HAS_MORE_FIELDS.stream().map(fields::get).anyMatch(Boolean.TRUE::equals)
                || CURSOR_FIELDS.stream()
                        .map(fields::get)
                        .anyMatch(it -> it instanceof String cursor && !cursor.isEmpty())
                || fields.get("totalPages") instanceof Number pages && pages.intValue() > 1;
    }
}
