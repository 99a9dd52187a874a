package io.faultline.driver;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Tracks ids that the service, rather than the test client, assigns to writes, such as database
/// keys. They have no recognisable format, so every id that did not exist at the end of the warm-up
/// counts as the client's.
final class ServiceIds {

    /// Keeps the earlier ids for a restarted client.
    private static final Path EXCLUDED_IDS_FILE = Path.of("earlier-ids");

    /// An id must fit a path, a quoted SQL string and a call line.
    private static final Pattern VALID_ID = Pattern.compile("[\\w.~:@=+-]+");

    private static final Pattern SPACE = Pattern.compile("\\s");

    private final String idSelector;
    private volatile Optional<Set<String>> excludedIds = Optional.empty();

    /// @param idSelector where the response to a write has the id
    ServiceIds(String idSelector) {
        this.idSelector = idSelector;
    }

    /// The id in the response to a write.
    String assignedId(List<String> response) throws RequestException {
        var body = response.isEmpty() ? "" : response.getFirst();
        boolean isInHeader = idSelector.equals(SavedValues.LOCATION_HEADER);
        if (isInHeader && body.isEmpty()) {
            throw RequestException.unreadableResponse(
                    "cannot save id, because the response has no Location header with a path");
        }
        String id;
        try {
            id =
                    isInHeader
                            ? body
                            : SavedValues.selectFirstValue(body, Placeholders.ID, idSelector);
        } catch (RequestException e) {
            throw RequestException.unreadableResponse(e.getMessage());
        }
        if (!VALID_ID.matcher(id).matches()) {
            throw RequestException.unreadableResponse(
                    "cannot save id, because %s selects %s; an id consists of letters, digits and any of _.~:@=+-"
                            .formatted(idSelector, RequestException.quoteExcerpt(id)));
        }
        return id;
    }

    /// Sets the ids that do not count as the client's.
    void exclude(Collection<String> ids) throws RequestException {
        var words = ids.stream().map(ServiceIds::replaceWhitespace).toList();
        try {
            Files.write(
                    EXCLUDED_IDS_FILE,
                    words,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.SYNC);
            try (var directory = FileChannel.open(Path.of("."))) {
                directory.force(true);
            }
        } catch (IOException e) {
            throw new RequestException("the client cannot store the earlier ids: " + e);
        }
        excludedIds = Optional.of(Set.copyOf(words));
    }

    /// Keeps the client's ids among some values, separated by spaces.
    Function<List<String>, String> ownIdsFilter() throws RequestException {
        if (excludedIds.isEmpty()) {
            try {
                excludedIds = Optional.of(Set.copyOf(Files.readAllLines(EXCLUDED_IDS_FILE)));
            } catch (IOException e) {
                throw RequestException.unreadableResponse(
                        "the client has lost the ids that existed before its writes: " + e);
            }
        }
        var excluded = excludedIds.get();
        return values ->
                values.stream()
                        .map(ServiceIds::replaceWhitespace)
                        .filter(it -> !excluded.contains(it))
                        .collect(Collectors.joining(" "));
    }

    private static String replaceWhitespace(String value) {
        return SPACE.matcher(value).replaceAll("_");
    }
}
