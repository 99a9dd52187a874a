package io.faultline.report.goal;

/// What a scenario must have for a goal to mean anything.
public enum Need {
    HANDLERS("at least two handlers", "protocol.handlers"),
    BARRIER("a barrier", "protocol.barrier"),
    WORKLOAD("client operations", "workload"),
    BUCKETS("buckets", "topology.buckets"),
    PROGRAMS("at least one program", "programs");

    private final String what;
    private final String where;

    Need(String what, String where) {
        this.what = what;
        this.where = where;
    }

    /// As in `client operations in workload`.
    @Override
    public String toString() {
        return what + " in " + where;
    }
}
