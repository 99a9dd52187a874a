package io.faultline.scenario.step;

/// The kind of fault that a [Striker] adds.
public enum Action {
    LOSS("message-loss"),
    DELAY("message-delay"),
    DUPLICATION("message-duplication"),

    /// The sender crashes, and this message and the later ones of its step never leave it.
    CRASH_WHILE_SENDING("crash"),

    CRASH("crash"),
    KILL("kill"),
    WIPE("wipe"),
    PAUSE("pause"),
    ISOLATION("isolation"),
    PARTIAL_SPLIT("partial-split");

    private final String kind;

    Action(String kind) {
        this.kind = kind;
    }

    /// The kind of fault that a swarm must permit for it.
    public String kind() {
        return kind;
    }

    /// Whether it happens at a message, as opposed to the end of a step.
    public boolean isAtMessage() {
        return ordinal() <= CRASH_WHILE_SENDING.ordinal();
    }

    /// Whether it ends the entity.
    boolean isRestart() {
        return this == CRASH_WHILE_SENDING || this == CRASH || this == KILL || this == WIPE;
    }
}
