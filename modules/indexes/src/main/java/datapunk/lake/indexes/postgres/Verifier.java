package datapunk.lake.indexes.postgres;

import datapunk.lake.bus.indexes.Finding;
import datapunk.lake.bus.indexes.Finding.Code;
import datapunk.lake.bus.indexes.IndexInfo.Role;
import datapunk.lake.bus.indexes.IndexJob.Action;
import datapunk.lake.indexes.catalogue.Entry;
import datapunk.lake.indexes.catalogue.Installed;
import datapunk.lake.indexes.catalogue.Session;
import datapunk.lake.pg.Sql;
import io.vertx.core.json.Json;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Compares indexes with their tables, without blocking writes. B-trees are checked by amcheck if it is available. All
 * others are read by a query that is forced to use them.
 */
public final class Verifier {
    private final Session session;
    private final Optional<String> amcheck;
    private final boolean isSuperuser;

    private record Key(String expression, String predicate, String indexFile, String tableFile) {}

    /** A verifier that installs amcheck if it can. */
    public Verifier(Session session) throws SQLException {
        this.session = session;
        this.amcheck = Extension.AMCHECK.function(session);
        this.isSuperuser = session.text("show is_superuser").equals("on");
    }

    /** What it cannot do on this database. */
    public Optional<Finding> limitation() {
        return amcheck.isPresent()
                ? Optional.empty()
                : Optional.of(new Finding(
                        Code.NO_AMCHECK,
                        "",
                        "The amcheck extension is not available to this database role. B-trees were compared with their"
                                + " tables, but their inner pages were not checked."));
    }

    /** Verifies a valid index. */
    public Optional<Finding> verify(Entry entry) throws SQLException {
        Installed index = entry.installed().orElseThrow();
        List<Key> keys = session.list(
                Sql.of(Verifier.class, "keys"),
                row -> new Key(row.getString(1), row.getString(2), row.getString(3), row.getString(4)),
                index.oid());
        if (keys.isEmpty()) {
            return unverified(index.name(), "It was dropped or replaced during the check.");
        }
        if (amcheck.isPresent() && index.method().equals("btree")) {
            return attempt(index, keys.getFirst(), true, () -> {
                session.run("select " + amcheck.get() + "(?::bigint::oid::regclass, true)", index.oid());
                return Optional.empty();
            });
        }
        if (!isSuperuser && entry.role() != Role.REQUIRED && index.usage().scans() == 0) {
            return unverified(index.name(), "It has never been used, and reading it would count as use.");
        }
        Optional<String> query = scan(index, keys);
        if (query.isEmpty()) {
            return unverified(index.name(), "There is no check for this kind of index.");
        }
        // Planning opens every index of the table, so an error at that point may come from another one.
        Optional<Finding> unplanned = attempt(
                index,
                keys.getFirst(),
                false,
                () -> forced("explain (format json) " + query.get())
                                .contains("\"Index Name\": " + Json.encode(index.name()))
                        ? Optional.empty()
                        : unverified(index.name(), "PostgreSQL would not use it for the check."));
        return unplanned.isPresent()
                ? unplanned
                : attempt(index, keys.getFirst(), true, () -> {
                    String wrong = forced(query.get());
                    return wrong.equals("0")
                            ? Optional.empty()
                            : Optional.of(
                                    corrupt(index.name(), "Missing, surplus or misplaced entries: " + wrong + "."));
                });
    }

    private String forced(String query) throws SQLException {
        return session.transaction(() -> {
            session.run(Sql.of(Verifier.class, "force_index"));
            return session.text(query);
        });
    }

    private static Optional<String> scan(Installed index, List<Key> keys) {
        String table = Session.quoted(index.table());
        String predicate = keys.getFirst().predicate();
        String first = keys.getFirst().expression();
        String lookups = Sql.of(Verifier.class, "scan_lookups");
        return switch (index.method()) {
            case "btree" ->
                Optional.of(Sql.of(Verifier.class, "scan_ordered")
                        .formatted(
                                table,
                                predicate,
                                columns(keys, "%2$s as key%1$d"),
                                columns(keys, "key%d"),
                                columns(keys, "lag(key%d) over ()"),
                                index.kind().isUnique() ? "<=" : "<"));
            case "hash" -> Optional.of(lookups.formatted(table, predicate, first, "=", first + " is not null"));
            case "gist" -> Optional.of(lookups.formatted(table, predicate, first, "~=", "not st_isempty" + first));
            default -> Optional.empty();
        };
    }

    private static String columns(List<Key> keys, String format) {
        return IntStream.range(0, keys.size())
                .mapToObj(i -> format.formatted(i, keys.get(i).expression()))
                .collect(Collectors.joining(", "));
    }

    /**
     * Runs a check, and turns its error into a finding.
     *
     * @param readsOnlyIt whether the work touches no other index
     */
    private static Optional<Finding> attempt(
            Installed index, Key key, boolean readsOnlyIt, Session.Work<Optional<Finding>> work) throws SQLException {
        try {
            return work.run();
        } catch (SQLException e) {
            if (Session.isFatal(e)) {
                throw e;
            }
            String message = Session.primaryMessage(e);
            if (!String.valueOf(e.getSQLState()).matches("(XX|58).*")) {
                return unverified(index.name(), message);
            }
            if (mentions(message, key.tableFile())) {
                return Optional.of(dataDamaged(index.name(), message));
            }
            return readsOnlyIt || mentions(message, key.indexFile()) || mentions(message, index.name())
                    ? Optional.of(corrupt(index.name(), message))
                    : unverified(index.name(), message);
        }
    }

    private static boolean mentions(String message, String word) {
        return Pattern.compile("\\b" + Pattern.quote(word) + "\\b")
                .matcher(message)
                .find();
    }

    /** The finding for an index that is wrong or unreadable. */
    public static Finding corrupt(String index, String why) {
        return new Finding(Code.CORRUPT, index, "It is corrupt, so queries may fail or give wrong results.")
                .because(why)
                .fixedBy(Action.REBUILD);
    }

    /** The finding for damage that a rebuild cannot repair. */
    public static Finding dataDamaged(String index, String why) {
        return new Finding(Code.DATA_DAMAGED, index, "The stored data is damaged. Check the disk and restore a backup.")
                .because(why);
    }

    /** The finding for an index that could not be checked. */
    public static Optional<Finding> unverified(String index, String why) {
        return Optional.of(new Finding(Code.UNVERIFIED, index, "It could not be verified.").because(why));
    }
}
