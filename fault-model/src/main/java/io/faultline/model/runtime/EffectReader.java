package io.faultline.model.runtime;

import io.faultline.jdk.GuestReport.TablesRead;
import io.faultline.kernel.entity.Kronos;
import io.faultline.linux.Address;
import io.faultline.model.World;
import io.faultline.model.effect.Change;
import io.faultline.model.effect.ChangeSet;
import io.faultline.model.effect.EffectSettings;
import io.faultline.model.observation.CallObserved.Access;
import io.faultline.model.runtime.net.CallLog.Exchange;
import io.faultline.model.runtime.net.NameService;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Collects the effects of the system's work: its outgoing calls from the network, and the changed
/// rows from a program that reads the databases whenever it gets a datagram.
final class EffectReader {
    private final World world;
    private final EffectSettings settings;

    /// The services that store data elsewhere, where the effects of a call to them are compared.
    private final Set<String> writers = new TreeSet<>();

    /// Those among the writers are proxies.
    private final Set<String> otherSqlServers = new TreeSet<>();

    private ChangeSet changes = new ChangeSet();
    private Runnable onRead = () -> {};
    private List<String> unread = List.of();
    private Optional<String> error = Optional.empty();
    private long lastWriteAt = -1;

    EffectReader(World world, EffectSettings settings) {
        this.world = world;
        this.settings = settings;
    }

    /// A call of a service has been answered.
    void onExchange(Exchange exchange) {
        var call = exchange.call();
        if (call.access() == Access.READ) {
            return;
        }
        lastWriteAt = Kronos.currentTime();
        var callee = settings.serviceNames().apply(exchange.to().name());
        boolean isWatched = settings.databases().contains(exchange.to());
        if (exchange.isSql() && !isWatched) {
            otherSqlServers.add(callee);
        }
        if (isWatched || exchange.isSql() || call.isMessage()) {
            writers.add(settings.serviceNames().apply(exchange.from().name()));
        }
        if (call.isMessage() && !exchange.isError() && !writers.contains(callee)) {
            changes.addCall(
                    call.httpMethod()
                            .map(it -> it + " " + callee + call.name().substring(it.length() + 1))
                            .orElse(call.name() + " " + callee));
        }
    }

    /// Reads the databases, and then runs an action, perhaps in a thread of the reading program.
    void read(Runnable then) {
        if (settings.databases().isEmpty()) {
            then.run();
            return;
        }
        onRead = then;
        var socket = NameService.of(world).stack(world.node(EffectSettings.HOST)).udp();
        socket.send(new byte[1], 0, 1, new Address(Address.LOOPBACK, TablesRead.REQUEST_PORT));
        socket.close();
    }

    void onTablesRead(TablesRead report) {
        changes.addRows(report.removed(), report.added());
        unread = report.unread();
        error = report.error();
        endRead();
    }

    /// Stops waiting for the read that is under way, if any.
    void endRead() {
        var action = onRead;
        onRead = () -> {};
        action.run();
    }

    /// Since the last [#takeChanges].
    List<Change> changes() {
        return changes.changes();
    }

    List<Change> takeChanges() {
        var taken = changes();
        changes = new ChangeSet();
        return taken;
    }

    /// Why the latest read was incomplete.
    Optional<String> error() {
        return error;
    }

    List<String> unread() {
        return Stream.concat(
                        unread.stream(),
                        otherSqlServers.stream()
                                .filter(it -> !writers.contains(it))
                                .map(it ->
                                        it
                                                + " is not recognised as a database; name it in the"
                                                + " 'sql' of a client with checks"))
                .toList();
    }

    /// Whether a service has made a call that may have changed something.
    boolean hasWriteSince(long nanos) {
        return lastWriteAt >= nanos;
    }
}
