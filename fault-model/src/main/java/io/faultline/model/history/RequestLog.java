package io.faultline.model.history;

import io.faultline.kernel.SimTime;
import io.faultline.kernel.entity.Kronos;
import io.faultline.model.PartContext;
import io.faultline.model.history.RequestAttempt.Ending;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Collects the request attempts of the clients that a scenario declares, and the SQL transactions
/// that database servers execute. Both are kept outside the trace, so they do not affect the run's
/// fingerprint.
///
/// A client reports attempts on its standard output, in lines that do not become observations. Each
/// line consists of [#REPORT], the kind of report, the call number and a text, separated by
/// [#SEPARATOR]. The constants are inlined, so a client does not need this class.
public final class RequestLog {

    public static final String SEPARATOR = "\u001F";
    public static final String REPORT = SEPARATOR + "faultline";

    /// An attempt begins; the text is its host.
    public static final String SENT = "sent";

    /// The attempt has ended without an effect.
    public static final String REFUSED = "refused";

    /// The attempt has ended in any other way.
    public static final String ENDED = "ended";

    private static final int FIELDS = 4;

    /// Later transactions are dropped, to bound the memory of a long run.
    private static final int MOST_STATEMENTS = 100_000;

    private final List<RequestAttempt> attempts = new ArrayList<>();

    /// The position of the pending attempt, by client and call; looked up, never iterated.
    private final Map<List<String>, Integer> pending = new HashMap<>();

    private final List<SqlTransaction> transactions = new ArrayList<>();
    private int statements;
    private boolean recordsTransactions;

    private RequestLog() {}

    public static RequestLog of(PartContext world) {
        return world.shared(RequestLog.class, RequestLog::new);
    }

    /// Records a line of program output if it is a report, and returns whether it was consumed.
    public boolean take(String client, String line) {
        if (!line.startsWith(REPORT)) {
            return false;
        }
        var fields = line.substring(SEPARATOR.length()).split(SEPARATOR, FIELDS);
        return fields.length == FIELDS && take(client, fields[1], fields[2], fields[3]);
    }

    private boolean take(String client, String kind, String call, String text) {
        var now = new SimTime(Kronos.currentTime());
        if (kind.equals(SENT)) {
            pending.put(List.of(client, call), attempts.size());
            attempts.add(new RequestAttempt(client, call, text, now, Optional.empty()));
            return true;
        }
        var position = pending.remove(List.of(client, call));
        if (position != null) {
            var begun = attempts.get(position);
            var ending = Optional.of(new Ending(now, kind.equals(REFUSED), text));
            attempts.set(
                    position, new RequestAttempt(client, call, begun.host(), begun.sent(), ending));
        }
        return position != null;
    }

    /// Enables the recording of SQL transactions.
    public void recordTransactions() {
        recordsTransactions = true;
    }

    public boolean recordsTransactions() {
        return recordsTransactions && statements < MOST_STATEMENTS;
    }

    public void add(SqlTransaction transaction) {
        if (recordsTransactions()) {
            transactions.add(transaction);
            statements += transaction.statements().size();
        }
    }

    public RecordedRequests requests() {
        return new RecordedRequests(attempts, transactions);
    }
}
