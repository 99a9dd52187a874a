package io.faultline.substitute.postgres;

import org.h2.constraint.Constraint;
import org.h2.engine.ConnectionInfo;
import org.h2.engine.Database;
import org.h2.engine.Engine;
import org.h2.engine.SessionLocal;
import org.h2.mvstore.db.MVTable;
import org.h2.schema.Schema;
import org.h2.schema.SchemaObject;
import org.h2.schema.Sequence;
import org.h2.table.Column;
import org.h2.table.Table;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/// The in-memory H2 database that holds the data of the PostgreSQL substitute. It is built by
/// replaying the redo log, and used by one thread at a time.
final class H2Engine {

    private static final String URL_OPTIONS =
            ";MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE;DEFAULT_NULL_ORDERING=HIGH"
                    + ";OPTIMIZE_REUSE_RESULTS=0;BUILTIN_ALIAS_OVERRIDE=1;QUERY_CACHE_SIZE=64"
                    + ";DB_CLOSE_ON_EXIT=FALSE;ANALYZE_AUTO=0;TRACE_LEVEL_FILE=0";

    /// PostgreSQL allows these as names. It is a setting of each session.
    private static final String NON_KEYWORDS =
            ";NON_KEYWORDS=KEY,VALUE,YEAR,MONTH,DAY,HOUR,MINUTE,SECOND,MINUS,QUALIFY,ROWNUM";

    private static final AtomicInteger INSTANCE_COUNTER = new AtomicInteger();

    private final String url = "jdbc:h2:mem:db" + INSTANCE_COUNTER.incrementAndGet();
    private final EngineSession adminSession;
    private final Set<String> registeredFunctions = new HashSet<>();
    private final Map<Sequence, Long> loggedSequenceValues =
            new HashMap<>(); // looked up, never iterated

    private List<Table> tables = List.of();
    private List<Sequence> sequences = List.of();

    H2Engine(List<ByteBuffer> log) {
        adminSession = new EngineSession(this, connect(url + URL_OPTIONS));
        log.forEach(record -> RedoEntries.replay(record, adminSession));
        takeChangedSequences();
    }

    EngineSession connect() {
        return new EngineSession(this, connect(url));
    }

    private static SessionLocal connect(String url) {
        var session = Engine.createSession(new ConnectionInfo(url + NON_KEYWORDS, null, "sa", ""));
        session.setAutoCommit(false);
        session.setLockTimeout(0);
        return session;
    }

    /// H2 frees the database when its last session is closed.
    void closeAdminSession() {
        adminSession.close();
    }

    private Database database() {
        return adminSession.h2Session().getDatabase();
    }

    /// The user's schemas.
    List<Schema> schemas() {
        var internal = Set.of("information_schema", "pg_catalog", SqlFunctions.SCHEMA);
        return database().getAllSchemasNoMeta().stream()
                .filter(schema -> !internal.contains(schema.getName()))
                .sorted(Comparator.comparing(Schema::getName))
                .toList();
    }

    /// The user's tables and views.
    List<Table> tables() {
        return tables;
    }

    List<Sequence> sequences() {
        return sequences;
    }

    List<Constraint> constraints() {
        return collectFromSchemas(Schema::getAllConstraints);
    }

    private <T extends SchemaObject> List<T> collectFromSchemas(
            Function<Schema, Collection<T>> objects) {
        var all = new ArrayList<T>();
        schemas().forEach(schema -> all.addAll(objects.apply(schema)));
        all.sort(Comparator.comparing(SchemaObject::getId));
        return all;
    }

    /// Registers the functions that a statement calls. Registering all would slow every start.
    void registerFunctionsUsedBy(String sql) {
        if (sql.contains(SqlFunctions.SCHEMA)) {
            SqlFunctions.METHOD_NAMES_BY_FUNCTION.forEach((name, method) -> {
                if (sql.contains(SqlFunctions.qualifiedName(name))
                        && registeredFunctions.add(name)) {
                    adminSession.runDdl("CREATE SCHEMA IF NOT EXISTS " + SqlFunctions.SCHEMA);
                    adminSession.runDdl(
                            "CREATE ALIAS "
                                    + SqlFunctions.qualifiedName(name)
                                    + " FOR '"
                                    + SqlFunctions.class.getName()
                                    + "."
                                    + method
                                    + "'");
                }
            });
        }
    }

    /// The next value of each sequence that has moved since the last call.
    Map<Sequence, Long> takeChangedSequences() {
        var moved = new LinkedHashMap<Sequence, Long>();
        for (var sequence : sequences) {
            Long next = sequence.getBaseValue();
            if (!next.equals(loggedSequenceValues.put(sequence, next))) {
                moved.put(sequence, next);
            }
        }
        return moved;
    }

    /// Has the next commit log all sequences, since those of uncommitted DDL cannot be replayed.
    void forgetLoggedSequences() {
        loggedSequenceValues.clear();
    }

    /// Gives new constraints and sequences the names that PostgreSQL would generate.
    ///
    /// @return the tables that are new or were rewritten
    List<Table> onSchemaChange() {
        var before = tables;
        tables = collectFromSchemas(schema -> schema.getAllTablesAndViews(null));
        for (var constraint : constraints()) {
            if (constraint.getName().startsWith("CONSTRAINT_")) {
                rename(constraint, nameOf(constraint));
            }
        }
        for (var table : tables) {
            var identity = table instanceof MVTable ? table.getIdentityColumn() : null;
            if (identity != null
                    && identity.getSequence().getName().startsWith("SYSTEM_SEQUENCE_")) {
                rename(identity.getSequence(), table.getName() + "_" + identity.getName() + "_seq");
            }
        }
        adminSession.commit();
        sequences = collectFromSchemas(Schema::getAllSequences);
        return tables.stream().filter(it -> it instanceof MVTable && !before.contains(it)).toList();
    }

    private void rename(SchemaObject object, String name) {
        var schema = object.getSchema();
        var free = name;
        for (int i = 1;
                schema.findConstraint(adminSession.h2Session(), free) != null
                        || schema.findSequence(free) != null;
                i++) {
            free = name + i;
        }
        database().renameSchemaObject(adminSession.h2Session(), object, free);
    }

    private static String nameOf(Constraint constraint) {
        var table = constraint.getTable();
        var name = new StringJoiner("_").add(table.getName());
        var columns = new ArrayList<>(constraint.getReferencedColumns(table));
        columns.sort(Comparator.comparing(Column::getColumnId));
        var suffix =
                switch (constraint.getConstraintType()) {
                    case PRIMARY_KEY -> "pkey";
                    case UNIQUE -> "key";
                    case REFERENTIAL -> "fkey";
                    default -> "check";
                };
        if (suffix.equals("check") ? columns.size() == 1 : !suffix.equals("pkey")) {
            columns.forEach(column -> name.add(column.getName()));
        }
        return name.add(suffix).toString();
    }
}
