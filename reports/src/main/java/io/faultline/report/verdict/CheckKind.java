package io.faultline.report.verdict;

/// The kinds of checks that make up a run's verdict, each with the template that forms a check's
/// display name from its key. Result files store these names.
public enum CheckKind {

    /// An invariant or guarantee holds. The key names it, as for the next five kinds.
    INVARIANT("%s"),
    BREAKS("breaks %s"),
    TOLERATES("tolerates %s"),
    NEVER("never %s"),
    SOMETIMES("sometimes %s"),
    EVENTUALLY("eventually %s"),

    /// The key is the metric with its condition.
    THRESHOLD("%s"),

    /// The key describes an entry of `expect.observed` or `expect.order`.
    OBSERVATION("%s"),

    /// The key describes an assertion in the code of a program.
    ASSERTION("%s"),

    /// All invariants that the scenario does not name.
    OTHER_INVARIANTS("invariants"),

    /// All assertions that held.
    OTHER_ASSERTIONS("assertions"),

    /// The key is `programs`, `entities` or `actors`.
    HAS_EXPECTATIONS("something is expected of the %s"),
    TESTS_SOMETHING("something was put to the test"),
    TEST_TEMPLATES("test templates ran"),
    /// The key is a command of a test template.
    TEST_COMMAND("%s passes"),
    FAULT_EFFECTS("faults took effect"),
    REDELIVERY("messages are redelivered"),
    ACTOR_FAULTS("faults reach the actors"),
    SIMULATED_THREADS("all threads are part of the run"),
    COMPLETION("the run was completed"),

    /// A failure signature uses the name that sorts first, which must be this one.
    MEMORY("a run fits into memory"),
    STARTUP("programs run until the first fault"),

    /// The key is a host.
    HOST_STARTS("%s starts"),
    THREAD_PROGRESS("threads of programs get on"),
    CLIENTS_READY("clients are ready"),

    /// The key is the host of a program that is a client.
    TEST_PASSES("%s passes again"),

    /// The key is the name of one of a client's checks.
    STATE_CHECK("%s"),

    /// The key is the label of a difference, such as `missing audit`.
    EFFECT("same-effects (%s)"),
    CLIENT_WRITES("clients changed the state"),
    RESPONSES_UNDERSTOOD("clients understood the responses"),
    ASSERTIONS_UNDERSTOOD("assertions were understood"),
    FINAL_READ("clients read the final state"),
    RECOVERY("the system ends healthy"),
    CLIENT_PROGRESS("clients make progress"),
    FAILOVER("clients survive the loss of replicas"),
    READ_PROGRESS("reads make progress"),

    SUPPORTED_FEATURES("Faultline supports the programs"),

    /// The key is the host of a program that uses the substitute for RocksDB.
    SUPPORTED_ROCKSDB_CALLS("RocksDB on %s supports all calls");

    /// The name of the comparison of effects under `expect.always`. Under `tolerates`, it turns the
    /// comparison off.
    public static final String SAME_EFFECTS = "same-effects";

    private final String nameTemplate;

    CheckKind(String nameTemplate) {
        this.nameTemplate = nameTemplate;
    }

    /// The check of a kind that has no key.
    public CheckId idWithoutKey() {
        return idWithKey("");
    }

    public CheckId idWithKey(String key) {
        return new CheckId(this, key);
    }

    /// Whether it fails because Faultline does not simulate something.
    public boolean isSimulatorLimitation() {
        return this == SUPPORTED_FEATURES || this == SUPPORTED_ROCKSDB_CALLS;
    }

    String name(String key) {
        return nameTemplate.formatted(key);
    }
}
