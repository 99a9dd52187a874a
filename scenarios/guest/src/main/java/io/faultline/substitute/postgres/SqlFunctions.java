package io.faultline.substitute.postgres;

import org.h2.value.Value;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/// Implements the PostgreSQL built-in functions that H2 lacks or evaluates differently, for the
/// PostgreSQL substitute. H2 calls them by reflection; each public method is the function with its
/// name in snake case.
public final class SqlFunctions {

    static final String SCHEMA = "faultline_functions";

    /// The names of the methods, by the names of their functions.
    static final SortedMap<String, String> METHOD_NAMES_BY_FUNCTION = findFunctionMethods();

    /// The session whose statement is running; unbound while the redo log is replayed.
    static final ScopedValue<SqlSession> CURRENT_SESSION = ScopedValue.newInstance();

    private SqlFunctions() {}

    private static SortedMap<String, String> findFunctionMethods() {
        var methods = new TreeMap<String, String>();
        for (var method : SqlFunctions.class.getMethods()) {
            if (method.getDeclaringClass() == SqlFunctions.class) {
                var name = method.getName().replaceAll("([A-Z])", "_$1").toLowerCase(Locale.ROOT);
                methods.put(name, method.getName());
            }
        }
        return Collections.unmodifiableSortedMap(methods);
    }

    static String qualifiedName(String name) {
        return SCHEMA + ".\"" + name + '"';
    }

    public static OffsetDateTime now() {
        return CURRENT_SESSION.isBound()
                ? truncateToMicros(CURRENT_SESSION.get().transaction().start())
                : clockTimestamp();
    }

    public static OffsetDateTime transactionTimestamp() {
        return now();
    }

    public static OffsetDateTime clockTimestamp() {
        return truncateToMicros(Instant.now());
    }

    public static OffsetDateTime statementTimestamp() {
        return clockTimestamp();
    }

    private static OffsetDateTime truncateToMicros(Instant instant) {
        return instant.truncatedTo(ChronoUnit.MICROS).atOffset(ZoneOffset.UTC);
    }

    public static Duration toInterval(String text) {
        return text == null ? null : TextFormat.parseInterval(text);
    }

    public static UUID uuidGenerateV4() {
        return UUID.randomUUID();
    }

    public static String version() {
        return "PostgreSQL " + SessionSettings.SERVER_VERSION + " (Faultline's substitute)";
    }

    public static String currentDatabase() {
        return CURRENT_SESSION.get().database().name();
    }

    /// For `current_user`, which H2 reserves.
    public static String sessionRole() {
        return CURRENT_SESSION.isBound() ? CURRENT_SESSION.get().user() : "";
    }

    public static String currentSetting(String name) {
        return CURRENT_SESSION.get().settings().show(name);
    }

    public static String currentSetting(String name, boolean mayBeMissing) {
        return mayBeMissing && name.contains(".")
                ? CURRENT_SESSION.get().settings().allValues().get(name)
                : currentSetting(name);
    }

    public static String setConfig(String name, String value, boolean isLocal) {
        CURRENT_SESSION.get().settings().set(name, value, isLocal);
        return value;
    }

    public static int pgBackendPid() {
        return CURRENT_SESSION.get().id();
    }

    public static boolean pgIsInRecovery() {
        return false;
    }

    public static String pgSleep(double seconds) {
        CURRENT_SESSION.get().sleepAfterStatement(Duration.ofNanos((long) (seconds * 1e9)));
        return "";
    }

    public static int hashtext(String text) {
        return text.hashCode();
    }

    public static long setval(String name, long value) {
        return setval(name, value, true);
    }

    public static long setval(String name, long value, boolean isCalled) {
        var table = SqlLexer.splitStatements(name).getFirst().tableAt(0);
        var sequence =
                CURRENT_SESSION
                        .get()
                        .engineSession()
                        .findSequence(table.schema(), table.name())
                        .orElseThrow(() ->
                                new SqlError("42P01", "relation \"" + name + "\" does not exist"));
        sequence.modify(
                value + (isCalled ? sequence.getIncrement() : 0),
                null,
                null,
                null,
                null,
                null,
                null);
        return value;
    }

    public static String pgGetSerialSequence(String name, String column) {
        var table = SqlLexer.splitStatements(name).getFirst().tableAt(0);
        var sequence =
                CURRENT_SESSION
                        .get()
                        .engineSession()
                        .requireTable(table.schema(), table.name())
                        .getColumn(column)
                        .getSequence();
        return sequence == null ? null : sequence.getSchema().getName() + "." + sequence.getName();
    }

    public static String pgAdvisoryLock(Long... key) {
        advisoryLocks().acquire(CURRENT_SESSION.get(), List.of(key), false);
        return "";
    }

    public static String pgAdvisoryXactLock(Long... key) {
        advisoryLocks().acquire(CURRENT_SESSION.get(), List.of(key), true);
        return "";
    }

    public static boolean pgTryAdvisoryLock(Long... key) {
        return advisoryLocks().tryAcquire(CURRENT_SESSION.get(), List.of(key), false);
    }

    public static boolean pgTryAdvisoryXactLock(Long... key) {
        return advisoryLocks().tryAcquire(CURRENT_SESSION.get(), List.of(key), true);
    }

    public static boolean pgAdvisoryUnlock(Long... key) {
        CURRENT_SESSION.get().database().wakeWaitersOf(CURRENT_SESSION.get());
        return advisoryLocks().release(CURRENT_SESSION.get(), List.of(key));
    }

    public static String pgAdvisoryUnlockAll() {
        CURRENT_SESSION.get().database().wakeWaitersOf(CURRENT_SESSION.get());
        advisoryLocks().releaseAll(CURRENT_SESSION.get(), false);
        return "";
    }

    private static AdvisoryLocks advisoryLocks() {
        return CURRENT_SESSION.get().database().advisoryLocks();
    }

    /// The catalog has only built-in types, which are always visible.
    public static boolean pgTypeIsVisible(int type) {
        return PgType.fromOid(type).isPresent() || type == SystemCatalog.NAME_TYPE_OID;
    }

    /// There are no temporary schemas.
    public static boolean pgIsOtherTempSchema(int ignored) {
        return false;
    }

    /// The catalog stores expressions as text.
    public static String pgGetExpr(String expression, Value ignored) {
        return expression;
    }
}
