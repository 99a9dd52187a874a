package io.faultline.substitute;

/// The lines by which a substitute tells the checks of a run what it is, and what it cannot do.
public enum Substitute {
    POSTGRES("PostgreSQL", "H2"),
    REDIS("Redis", "jedis-mock");

    private final String original;
    private final String library;

    Substitute(String original, String library) {
        this.original = original;
        this.library = library;
    }

    /// Printed at every start.
    public String banner() {
        return "Faultline's substitute for " + original + ", built on " + library;
    }

    /// The beginning of every line about an unsupported request.
    public String refusal() {
        return "Faultline's substitute for " + original + " does not support ";
    }

    /// Prints that a request is unsupported, which makes the run inconclusive.
    ///
    /// @param what the missing feature
    /// @param request the statement or command
    /// @return the message for the client
    public String refuse(String what, String request) {
        var line = String.join(" ", (refusal() + what + ": " + request).strip().split("\\s+"));
        System.err.println(line);
        return line;
    }
}
