package io.faultline.driver;

import io.faultline.jdk.GuestReport.TablesRead;
import io.faultline.jdk.GuestReport.TablesRead.Routine;
import io.faultline.jdk.GuestReport.TablesRead.Skipped;
import io.faultline.jdk.TableRow;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The main class of the program that reads the databases for the comparison of effects. For each
/// datagram, it reports the rows that have changed since the last one.
public final class TableWatcher {
    private final List<StoreCopy> databases = new ArrayList<>();
    private final List<Skipped> unreadable = new ArrayList<>();

    /// For each name of a table, the database in which it changed first; looked up, never iterated.
    private final Map<String, DatabaseCopy> owners = new HashMap<>();

    private TableWatcher(DriverArguments settings) {
        for (var host : settings.spaceSeparatedValues("servers")) {
            try {
                DatabaseCopy.allOf(settings.section(host + ".sql")).forEach(it -> add(host, it));
            } catch (RequestException e) {
                unreadable.add(new Skipped(host, e.getMessage(), Optional.of(host)));
            }
        }
        for (var host : settings.spaceSeparatedValues("redisServers")) {
            add(host, new RedisCopy(host, settings.section(host + ".redis")));
        }
    }

    /// A database that cannot be read before any fault is left out.
    private void add(String host, StoreCopy database) {
        try {
            database.refresh(_ -> {}, _ -> {});
            databases.add(database);
        } catch (RequestException e) {
            unreadable.add(new Skipped(host, e.getMessage(), Optional.of(host)));
        }
    }

    /// @param arguments see [DriverArguments]
    public static void main(String... arguments) throws IOException {
        try (var requests =
                new DatagramSocket(TablesRead.REQUEST_PORT, InetAddress.getLoopbackAddress())) {
            var request = new DatagramPacket(new byte[1], 1);
            requests.receive(request);
            var watcher = new TableWatcher(DriverArguments.of(arguments));
            while (true) {
                watcher.read(request.getData()[0] == TablesRead.WITH_ROUTINES).send();
                requests.receive(request);
            }
        }
    }

    private TablesRead read(boolean withRoutines) {
        var removed = new ArrayList<TableRow>();
        var added = new ArrayList<TableRow>();
        var skipped = new ArrayList<>(unreadable);
        var possibleCaches = new ArrayList<String>();
        var changedRedis = new ArrayList<String>();
        var error = Optional.<String>empty();
        for (var database : databases) {
            int earlier = removed.size() + added.size();
            try {
                database.refresh(
                        it -> removed.add(qualify(it, database)),
                        it -> added.add(qualify(it, database)));
            } catch (RequestException e) {
                error = Optional.of(e.getMessage());
            }
            skipped.addAll(database.skipped());
            if (database instanceof RedisCopy redis) {
                possibleCaches.addAll(redis.stringTables());
                if (removed.size() + added.size() > earlier) {
                    changedRedis.add(redis.host());
                }
            }
        }
        var routines = withRoutines ? readRoutines() : Optional.<List<Routine>>empty();
        return new TablesRead(
                removed, added, skipped, possibleCaches, changedRedis, routines, error);
    }

    /// Empty if a query fails. The comparison goes on, and assumes a trigger on every table.
    private Optional<List<Routine>> readRoutines() {
        var routines = new ArrayList<Routine>();
        try {
            for (var store : databases) {
                if (store instanceof DatabaseCopy database) {
                    routines.addAll(database.readRoutines());
                }
            }
        } catch (RequestException _) {
            return Optional.empty();
        }
        return Optional.of(routines);
    }

    /// A table has the name of its database only if its namesake in another one has changed before.
    private TableRow qualify(TableRow row, StoreCopy store) {
        return store instanceof DatabaseCopy origin
                        && owners.computeIfAbsent(row.table(), _ -> origin) != origin
                ? new TableRow(origin.name() + "." + row.table(), row.key(), row.cells())
                : row;
    }
}
