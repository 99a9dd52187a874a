package io.faultline.model.entity;

/// The number of calls in each second of a run. This type is not part of the supported API.
public final class CallCounts {
    private final CallTable table;
    private final int column;

    public CallCounts() {
        this(new CallTable(1), 0);
    }

    CallCounts(CallTable table, int column) {
        this.table = table;
        this.column = column;
    }

    /// @param nanos not before the time of the previous call
    public void add(long nanos) {
        table.add(column, nanos);
    }

    /// The calls from the start of the second of one time to that of another, in nanoseconds.
    public long between(long from, long to) {
        return table.before(column, to) - table.before(column, from);
    }
}
