package io.faultline.driver;

import io.faultline.driver.ProbeFinding.Column;
import io.faultline.driver.ProbeFinding.Table;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/// Lists the tables and columns in all databases of a server, for [ServiceProbe].
final class SchemaProbe {

    static final String POSTGRES_DATABASES_QUERY =
            "select datname from pg_database where datallowconn and not datistemplate and datname"
                    + " not like 'faultline_spare_%' order by 1";

    /// Each row has the components of a [Column], separated by tabs.
    private static final String POSTGRES_COLUMNS_QUERY =
            """
            select concat_ws('\t', table_catalog, table_name,
                case when table_schema = 'public' then '' else quote_ident(table_schema) || '.' end
                    || quote_ident(table_name),
                column_name, quote_ident(column_name), data_type, coalesce(character_maximum_length, 0),
                is_nullable, case when column_default is null and is_identity = 'NO' then 'NO' else 'YES' end)
            from information_schema.columns
            where table_schema not in ('pg_catalog', 'information_schema')
            order by table_schema, table_name, ordinal_position
            """;

    private static final String MARIADB_COLUMNS_QUERY =
            """
            select concat_ws('\t', table_schema, table_name, concat('`', table_name, '`'),
                column_name, concat('`', column_name, '`'), data_type, coalesce(character_maximum_length, 0),
                is_nullable, if(coalesce(column_default, 'NULL') = 'NULL' and extra = '', 'NO', 'YES'))
            from information_schema.columns
            where table_schema not in ('mysql', 'information_schema', 'performance_schema', 'sys')
            order by table_schema, table_name, ordinal_position
            """;

    private SchemaProbe() {}

    /// @param server the `sql` or `mongodb` settings of a client, with one host
    static List<Column> listColumns(DriverArguments server) throws RequestException {
        if (server.requiredText("server").equals("MONGODB")) {
            return MongoDbTransport.listCollections(server);
        }
        var rows = new ArrayList<String>();
        if (server.requiredText("server").equals("MARIADB")) {
            rows.addAll(query(server, "information_schema", MARIADB_COLUMNS_QUERY));
        } else {
            for (var database : query(server, "postgres", POSTGRES_DATABASES_QUERY)) {
                rows.addAll(query(server, database, POSTGRES_COLUMNS_QUERY));
            }
        }
        return rows.stream()
                .map(row ->
                        parseColumn(
                                server.requiredText("hosts"), List.of(row.split("\t")).iterator()))
                .toList();
    }

    private static Column parseColumn(String host, Iterator<String> row) {
        return new Column(
                new Table(host, row.next(), row.next(), row.next()),
                row.next(),
                row.next(),
                row.next(),
                Long.parseLong(row.next()),
                row.next().equals("YES"),
                row.next().equals("YES"));
    }

    private static List<String> query(DriverArguments server, String database, String query)
            throws RequestException {
        return new SqlTransport(server.with("database", database))
                .send(
                        server.requiredText("hosts"),
                        new DriverArguments(Map.of("query", query)),
                        Map.of())
                .documents();
    }
}
