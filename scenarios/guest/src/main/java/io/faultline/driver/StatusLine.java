package io.faultline.driver;

import java.util.Optional;

/// The status lines that the test client prints to standard output, such as `ready`. The simulator
/// parses them to follow the client's progress.
public enum StatusLine {
    WAITING("not ready: "),
    MISCONFIGURED("not ready, check the settings: "),
    READY("ready"),
    MISREAD("response not understood: "),
    UNREAD("final read failed: "),
    DONE("final reads complete");

    private final String prefix;

    StatusLine(String prefix) {
        this.prefix = prefix;
    }

    void print(String detail) {
        System.out.println(prefix + detail);
    }

    /// The rest of a printed line, if it is of this kind.
    public Optional<String> in(String line) {
        return line.startsWith(prefix)
                ? Optional.of(line.substring(prefix.length()))
                : Optional.empty();
    }
}
