package io.faultline.driver;

/// A request that did not succeed. Its message is one line.
final class RequestException extends Exception {

    private static final long serialVersionUID = 1;
    private static final int QUOTED = 160;

    private final boolean isRefused;

    /// @param isRefused whether the request certainly had no effect
    RequestException(String message, boolean isRefused) {
        super(message.replaceAll("\\s+", " ").strip());
        this.isRefused = isRefused;
    }

    RequestException(String message) {
        this(message, false);
    }

    boolean isRefused() {
        return isRefused;
    }

    /// The message for a line that is no call line. A quoted response must not look like one.
    String logText() {
        return getMessage().replaceAll("(?i)\\bcall(?=[\\s#:\\d])", "'$0'");
    }

    /// The beginning of a response.
    static String quote(String body) {
        return "'" + (body.length() > QUOTED ? body.substring(0, QUOTED) + "…" : body) + "'";
    }
}
