package io.faultline.substitute.postgres;

import org.h2.engine.DbObject;
import org.h2.mvstore.db.MVTable;
import org.h2.table.Column;
import org.h2.value.Value;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/// Emulates, in the PostgreSQL substitute, the parts of `pg_catalog` that pgjdbc, Flyway and
/// Hibernate read. Each relation is inlined into the query as a table of constants, so it is never
/// out of date.
record SystemCatalog(SqlSession session) {

    /// Occurs in every query that reads the catalog.
    static final String CATALOG_QUERY_MARKER = "faultline_catalog";

    static final int NAME_TYPE_OID = 19;

    private static final int CATALOG_SCHEMA_OID = 11;
    private static final int FIRST_USER_OID = 16_384;

    /// The relation as a subquery; empty if it is not supported.
    Optional<String> relationAsSubquery(String name) {
        return Optional.ofNullable(
                switch (name) {
                    case "pg_namespace" -> constantTable("oid,nspname", pgNamespaceRows());
                    case "pg_class" ->
                            constantTable("oid,relname,relnamespace,relkind", pgClassRows());
                    case "pg_tables" -> constantTable("schemaname,tablename", pgTablesRows());
                    case "pg_attribute" ->
                            constantTable(
                                    "attrelid,attname,attnum,atttypid,atttypmod,attlen,attnotnull,attisdropped,attidentity,attgenerated",
                                    pgAttributeRows());
                    case "pg_attrdef" -> constantTable("adrelid,adnum,adbin", pgAttrdefRows());
                    case "pg_type" ->
                            constantTable(
                                    "oid,typname,typnamespace,typtype,typcategory,typinput,typelem,typarray,typlen,typdelim,typbasetype,typtypmod,typnotnull,typrelid",
                                    pgTypeRows());
                    case "pg_settings" -> constantTable("name,setting", pgSettingsRows());
                    case "pg_roles" ->
                            constantTable("oid,rolname", List.of(List.of(10, session.user())));
                    case "pg_get_keywords" ->
                            constantTable(
                                    "word",
                                    List.of(
                                            List.of("limit"),
                                            List.of("offset"),
                                            List.of("returning")));
                    case "pg_depend" -> constantTable("objid,deptype", List.of());
                    case "pg_description" ->
                            constantTable("objoid,classoid,objsubid,description", List.of());
                    case "pg_extension" ->
                            constantTable("oid,extname,extnamespace,extowner", List.of());
                    case "pg_proc" -> constantTable("oid,proname,pronamespace", List.of());
                    default -> null;
                });
    }

    /// Constant rows as a subquery.
    static String constantTable(String columns, List<List<?>> rows) {
        var values = new StringJoiner(", ");
        for (var row : rows) {
            var cells = new StringJoiner(", ", "(", ")");
            row.forEach(cell ->
                    cells.add(
                            cell instanceof String text
                                    ? Dialect.quoteLiteral(text)
                                    : String.valueOf(cell)));
            values.add(cells.toString());
        }
        values.setEmptyValue("(" + ", NULL".repeat(columns.split(",").length).substring(2) + ")");
        return "(SELECT * FROM (VALUES "
                + values
                + ") "
                + CATALOG_QUERY_MARKER
                + "("
                + columns
                + ")"
                + (rows.isEmpty() ? " WHERE FALSE)" : ")");
    }

    private H2Engine engine() {
        return session.engineSession().engine();
    }

    private static int oid(DbObject object) {
        return FIRST_USER_OID + object.getId();
    }

    private List<List<?>> pgNamespaceRows() {
        var rows = new ArrayList<List<?>>();
        rows.add(List.of(CATALOG_SCHEMA_OID, "pg_catalog"));
        engine().schemas().forEach(schema -> rows.add(List.of(oid(schema), schema.getName())));
        return rows;
    }

    private List<List<?>> pgClassRows() {
        var rows = new ArrayList<List<?>>();
        engine().tables()
                .forEach(it ->
                        rows.add(
                                List.of(
                                        oid(it),
                                        it.getName(),
                                        oid(it.getSchema()),
                                        it instanceof MVTable ? "r" : "v")));
        engine().sequences()
                .forEach(it -> rows.add(List.of(oid(it), it.getName(), oid(it.getSchema()), "S")));
        return rows;
    }

    private List<List<?>> pgTablesRows() {
        return engine().tables().stream()
                .filter(MVTable.class::isInstance)
                .<List<?>>map(it -> List.of(it.getSchema().getName(), it.getName()))
                .toList();
    }

    private List<Column> columns() {
        return engine().tables().stream().flatMap(it -> List.of(it.getColumns()).stream()).toList();
    }

    private List<List<?>> pgAttributeRows() {
        return columns().stream()
                .<List<?>>map(it ->
                        List.of(
                                oid(it.getTable()),
                                it.getName(),
                                it.getColumnId() + 1,
                                it.getType().getValueType() == Value.ENUM
                                        ? PgType.VARCHAR.oid()
                                        : PgType.oidOf(it.getType()),
                                PgType.typeModifierOf(it.getType()),
                                -1,
                                !it.isNullable(),
                                false,
                                it.isIdentity() ? "d" : "",
                                it.isGenerated() ? "s" : ""))
                .toList();
    }

    private List<List<?>> pgAttrdefRows() {
        return columns().stream()
                .filter(it -> it.getDefaultSQL() != null)
                .<List<?>>map(
                        it -> List.of(oid(it.getTable()), it.getColumnId() + 1, it.getDefaultSQL()))
                .toList();
    }

    private static List<List<?>> pgTypeRows() {
        var rows = new ArrayList<List<?>>();
        rows.add(
                List.of(
                        NAME_TYPE_OID,
                        "name",
                        CATALOG_SCHEMA_OID,
                        "b",
                        "S",
                        "",
                        0,
                        0,
                        64,
                        ",",
                        0,
                        -1,
                        false,
                        0));
        for (var type : PgType.values()) {
            rows.add(
                    List.of(
                            type.oid(),
                            type.pgName(),
                            CATALOG_SCHEMA_OID,
                            "b",
                            "U",
                            "",
                            0,
                            type.arrayOid(),
                            -1,
                            ",",
                            0,
                            -1,
                            false,
                            0));
            rows.add(
                    List.of(
                            type.arrayOid(),
                            "_" + type.pgName(),
                            CATALOG_SCHEMA_OID,
                            "b",
                            "A",
                            "pg_catalog.array_in",
                            type.oid(),
                            0,
                            -1,
                            ",",
                            0,
                            -1,
                            false,
                            0));
        }
        return rows;
    }

    private List<List<?>> pgSettingsRows() {
        var rows = new ArrayList<List<?>>();
        session.settings().allValues().forEach((name, value) -> rows.add(List.of(name, value)));
        return rows;
    }
}
