package io.faultline.driver;

import io.faultline.jdk.GuestReport.TablesRead.Routine;
import io.faultline.jdk.GuestReport.TablesRead.Skipped;
import io.faultline.jdk.TableRow;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A copy of all tables of one PostgreSQL or MariaDB database. One query finds the changed tables
/// by their checksums.
final class DatabaseCopy implements StoreCopy {
    private static final String MARIADB_DATABASES =
            "select schema_name from information_schema.schemata where schema_name not in ('mysql',"
                    + " 'information_schema', 'performance_schema', 'sys') order by 1";

    /// Partitions are read through their parents. The tables of extensions, such as PostGIS, are
    /// left out.
    private static final String POSTGRES_TABLES =
            """
            select nspname, relname from pg_class c join pg_namespace n on n.oid = relnamespace
            where relkind in ('r', 'p') and relpersistence <> 't' and nspname not in ('pg_catalog', 'information_schema')
                and not exists (select from pg_inherits where inhrelid = c.oid)
                and not exists (select from pg_depend where classid = c.tableoid and objid = c.oid and deptype = 'e')
                and not pg_is_in_recovery()
            order by 1, 2
            """;

    private static final String MARIADB_TABLES =
            "select table_schema, table_name from information_schema.tables where table_schema ="
                    + " database() and table_type in ('BASE TABLE', 'SYSTEM VERSIONED') order by 2";

    /// The arguments of a trigger may name the table that a generic function writes.
    private static final String POSTGRES_TRIGGERS =
            """
            select relname::text, pg_get_functiondef(tgfoid) || replace(encode(tgargs, 'escape'), E'\\\\000', ' ')
            from pg_trigger join pg_class c on c.oid = tgrelid where not tgisinternal
            union all select tablename::text, definition from pg_rules where schemaname <> 'pg_catalog'
            """;

    private static final String POSTGRES_FUNCTIONS =
            """
            select proname, pg_get_functiondef(p.oid) from pg_proc p join pg_namespace n on n.oid = pronamespace
            where nspname not in ('pg_catalog', 'information_schema')
              and not exists (select from pg_aggregate where aggfnoid = p.oid)
              and not exists (select from pg_depend where classid = p.tableoid and objid = p.oid and deptype = 'e')
            """;

    private static final String MARIADB_TRIGGERS =
            "select event_object_table, action_statement from information_schema.triggers where"
                    + " trigger_schema = database()";

    private static final String MARIADB_FUNCTIONS =
            "select routine_name, routine_definition from information_schema.routines where"
                    + " routine_schema = database()";

    private final String host;
    private final String name;
    private final SqlTransport transport;
    private final SortedMap<String, TableCopy> tables = new TreeMap<>();

    private DatabaseCopy(DriverArguments server, String database) {
        host = server.requiredText("hosts");
        name = host + "/" + database;
        transport =
                new SqlTransport(
                        server.with(
                                "database", URLEncoder.encode(database, StandardCharsets.UTF_8)));
    }

    /// @param server the `sql` settings of a client, with one host
    static List<DatabaseCopy> allOf(DriverArguments server) throws RequestException {
        var transport = new SqlTransport(server);
        var query =
                transport.isMariaDb() ? MARIADB_DATABASES : SchemaProbe.POSTGRES_DATABASES_QUERY;
        var names = transport.readOnly("the list of databases", it -> TableCopy.query(it, query));
        transport.closeIdleConnections();
        return names.stream().map(it -> new DatabaseCopy(server, it.getFirst())).toList();
    }

    String name() {
        return name;
    }

    @Override
    public List<Skipped> skipped() {
        var reason = String.format(Locale.ROOT, "it has more than %,d rows", TableCopy.MAX_ROWS);
        return tables.entrySet().stream()
                .filter(it -> it.getValue().isTooLarge())
                .map(it -> new Skipped(it.getKey(), reason, Optional.of(host)))
                .toList();
    }

    @Override
    public void refresh(Consumer<TableRow> removed, Consumer<TableRow> added)
            throws RequestException {
        transport.readOnly(
                "reading " + name,
                connection -> {
                    listTables(connection, removed);
                    var read = tables.values().stream().filter(it -> !it.isTooLarge()).toList();
                    var query =
                            IntStream.range(0, read.size())
                                    .mapToObj(i -> read.get(i).checksumQuery(Integer.toString(i)))
                                    .collect(Collectors.joining(" union all "));
                    for (var row :
                            read.isEmpty()
                                    ? List.<List<String>>of()
                                    : TableCopy.query(connection, query)) {
                        read.get(Integer.parseInt(row.getFirst()))
                                .refresh(connection, row.getLast(), removed, added);
                    }
                    return read;
                });
    }

    List<Routine> readRoutines() throws RequestException {
        boolean isMariaDb = transport.isMariaDb();
        var routines =
                new ArrayList<>(
                        readRoutines(isMariaDb ? MARIADB_TRIGGERS : POSTGRES_TRIGGERS, true));
        routines.addAll(readRoutines(isMariaDb ? MARIADB_FUNCTIONS : POSTGRES_FUNCTIONS, false));
        return routines;
    }

    private List<Routine> readRoutines(String query, boolean areTriggers) throws RequestException {
        return transport
                .readOnly("reading the routines of " + name, it -> TableCopy.query(it, query))
                .stream()
                .map(it ->
                        new Routine(it.getFirst(), areTriggers, Optional.ofNullable(it.getLast())))
                .toList();
    }

    private void listTables(Connection connection, Consumer<TableRow> removed) throws SQLException {
        boolean isMariaDb = transport.isMariaDb();
        var dropped = new TreeSet<>(tables.keySet());
        for (var row : TableCopy.query(connection, isMariaDb ? MARIADB_TABLES : POSTGRES_TABLES)) {
            var label =
                    isMariaDb || "public".equals(row.getFirst())
                            ? row.getLast()
                            : String.join(".", row);
            if (!dropped.remove(label)) {
                tables.put(
                        label,
                        new TableCopy(connection, isMariaDb, row.getFirst(), row.getLast(), label));
            }
        }
        dropped.forEach(it -> tables.remove(it).rows().forEach(removed));
    }
}
