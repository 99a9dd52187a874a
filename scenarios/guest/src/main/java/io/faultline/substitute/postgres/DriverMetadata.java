package io.faultline.substitute.postgres;

import org.h2.constraint.Constraint;
import org.h2.constraint.ConstraintActionType;
import org.h2.constraint.ConstraintReferential;
import org.h2.constraint.ConstraintUnique;

import java.sql.DatabaseMetaData;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// Emulates, in the PostgreSQL substitute, pgjdbc's metadata queries for primary keys, foreign keys
/// and indexes, which Hibernate needs to update a schema. They use set-returning functions that H2
/// lacks, so each is recognised by its result columns and replaced, keeping only its conditions on
/// schemas and tables.
record DriverMetadata(Dialect dialect) {

    /// The query in H2's dialect; empty if it is none of these.
    Optional<String> translate(Clause query) {
        var names = new HashSet<String>();
        query.forEachToken(token -> names.add(token.text().toUpperCase(Locale.ROOT)));
        if (!names.contains("PG_NAMESPACE")) {
            return Optional.empty();
        }
        if (names.containsAll(Set.of("FKTABLE_CAT", "DEFERRABILITY"))) {
            return selectFromRows(
                    "pktable_cat,pktable_schem,pktable_name,pkcolumn_name,fktable_cat,fktable_schem,fktable_name,fkcolumn_name,key_seq,update_rule,delete_rule,fk_name,pk_name,deferrability",
                    foreignKeyRows(),
                    extractFilters(query),
                    "pktable_name, fktable_name, fk_name, key_seq");
        }
        if (names.containsAll(Set.of("NON_UNIQUE", "INDEX_QUALIFIER"))) {
            return selectFromRows(
                    "table_cat,table_schem,table_name,non_unique,index_qualifier,index_name,type,ordinal_position,column_name,asc_or_desc,cardinality,pages,filter_condition",
                    indexRows(),
                    extractFilters(query),
                    "non_unique, index_name, ordinal_position");
        }
        return names.containsAll(Set.of("PK_NAME", "_PG_EXPANDARRAY"))
                        && !names.contains("IS_NOT_NULL")
                ? selectFromRows(
                        "table_cat,table_schem,table_name,column_name,key_seq,pk_name",
                        primaryKeyRows(),
                        extractFilters(query),
                        "table_name, key_seq")
                : Optional.empty();
    }

    private static Optional<String> selectFromRows(
            String columns, List<List<?>> rows, String conditions, String order) {
        return Optional.of(
                "SELECT * FROM "
                        + SystemCatalog.constantTable(columns, rows)
                        + " t WHERE TRUE"
                        + conditions
                        + " ORDER BY "
                        + order);
    }

    /// Extracts the filters such as `pkn.nspname = $1` and `ct.relname = $2`.
    private String extractFilters(Clause query) {
        var found =
                new StringBuilder(
                        query.containsKeywords("and", "i", ".", "indisunique")
                                ? " AND NOT non_unique"
                                : "");
        for (int i = 0; i < query.size(); i++) {
            int at = query.matchesAt(i + 1, "operator") ? i + 3 : i + 2;
            var type = query.get(at).type();
            if (query.get(i).isParentheses()) {
                found.append(extractFilters(query.get(i).nestedTokens()));
            } else if ((query.matchesAt(i, "nspname") || query.matchesAt(i, "relname"))
                    && (type == SqlToken.Type.PARAMETER || type == SqlToken.Type.STRING)) {
                var alias = query.get(i - 2).text();
                found.append(" AND ")
                        .append(
                                alias.startsWith("pk") || alias.startsWith("fk")
                                        ? alias.substring(0, 2)
                                        : "")
                        .append(query.matchesAt(i, "nspname") ? "table_schem = " : "table_name = ")
                        .append(dialect.translate(query.slice(at, at + 1)));
            }
        }
        return found.toString();
    }

    private H2Engine engine() {
        return dialect.session().engineSession().engine();
    }

    private String databaseName() {
        return dialect.session().database().name();
    }

    private List<List<?>> primaryKeyRows() {
        var rows = new ArrayList<List<?>>();
        for (var constraint : engine().constraints()) {
            if (constraint instanceof ConstraintUnique key
                    && key.getConstraintType() == Constraint.Type.PRIMARY_KEY) {
                for (int i = 0; i < key.getColumns().length; i++) {
                    rows.add(
                            List.of(
                                    databaseName(),
                                    key.getSchema().getName(),
                                    key.getTable().getName(),
                                    key.getColumns()[i].column.getName(),
                                    i + 1,
                                    key.getName()));
                }
            }
        }
        return rows;
    }

    private List<List<?>> foreignKeyRows() {
        var rows = new ArrayList<List<?>>();
        for (var constraint : engine().constraints()) {
            if (constraint instanceof ConstraintReferential key) {
                for (int i = 0; i < key.getColumns().length; i++) {
                    rows.add(
                            List.of(
                                    databaseName(),
                                    key.getRefTable().getSchema().getName(),
                                    key.getRefTable().getName(),
                                    key.getRefColumns()[i].column.getName(),
                                    databaseName(),
                                    key.getSchema().getName(),
                                    key.getTable().getName(),
                                    key.getColumns()[i].column.getName(),
                                    i + 1,
                                    importedKeyRule(key.getUpdateAction()),
                                    importedKeyRule(key.getDeleteAction()),
                                    key.getName(),
                                    key.getReferencedConstraint().getName(),
                                    DatabaseMetaData.importedKeyNotDeferrable));
                }
            }
        }
        return rows;
    }

    private static int importedKeyRule(ConstraintActionType action) {
        return switch (action) {
            case CASCADE -> DatabaseMetaData.importedKeyCascade;
            case SET_NULL -> DatabaseMetaData.importedKeySetNull;
            case SET_DEFAULT -> DatabaseMetaData.importedKeySetDefault;
            default -> DatabaseMetaData.importedKeyNoAction;
        };
    }

    private List<List<?>> indexRows() {
        var rows = new ArrayList<List<?>>();
        for (var table : engine().tables()) {
            for (var index : table.getIndexes()) {
                var type = index.getIndexType();
                if (type.isScan() || type.getBelongsToConstraint() && !type.isUnique()) {
                    continue;
                }
                for (int i = 0; i < index.getColumns().length; i++) {
                    rows.add(
                            Arrays.asList(
                                    databaseName(),
                                    table.getSchema().getName(),
                                    table.getName(),
                                    !type.isUnique(),
                                    null,
                                    EngineErrors.postgresIndexName(index),
                                    DatabaseMetaData.tableIndexOther,
                                    i + 1,
                                    index.getColumns()[i].getName(),
                                    "A",
                                    0,
                                    0,
                                    null));
                }
            }
        }
        return rows;
    }
}
