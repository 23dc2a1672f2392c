package datapunk.lake.store.schema;

import datapunk.lake.pg.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * How much is in the database of a lake, whatever the version of its schema is.
 *
 * @param migrations names of those that were applied
 * @param generations of all accounts, by account
 * @param fixes number of fixes
 * @param tables number of rows of every table
 */
public record LakeContents(List<String> migrations, List<Long> generations, long fixes, Map<String, Long> tables) {
    /** Tables that say which lake it is, who may look and how it is doing. What is in all others is data. */
    private static final Set<String> IDENTITY = Set.of(
            "account",
            "account_password",
            "alert",
            "alert_mute",
            "alert_rule",
            "api_key",
            "audit_entry",
            "data_folder",
            "event_log",
            "generation",
            "lake",
            "migration",
            "oidc_identity",
            "second_factor",
            "session",
            "shard_state",
            "share_link",
            "sign_in_code");

    /** Tables whose rows are made again when they are missing, so that backups leave them out. */
    public static final List<String> REGENERATED = AccountTable.list(AccountTable.Restore.REBUILT);

    public LakeContents {
        migrations = List.copyOf(migrations);
        generations = List.copyOf(generations);
        tables = Map.copyOf(tables);
    }

    /** Counts what the transaction of this connection sees. */
    public static LakeContents read(Connection connection) throws SQLException {
        try (Statement s = connection.createStatement()) {
            Map<String, Long> tables = new TreeMap<>();
            for (String table : texts(s, Sql.of(LakeContents.class, "tables"))) {
                tables.put(table, REGENERATED.contains(table) ? 0 : number(s, "select count(*) from " + table));
            }
            if (!tables.containsKey("block")) {
                return new LakeContents(List.of(), List.of(), 0, tables);
            }
            return new LakeContents(
                    texts(s, "select name from migration order by name"),
                    texts(s, "select gen from generation order by shard_key").stream()
                            .map(Long::valueOf)
                            .toList(),
                    number(s, "select coalesce(sum(n), 0) from block"),
                    tables);
        }
    }

    private static List<String> texts(Statement s, String query) throws SQLException {
        try (var rows = s.executeQuery(query)) {
            var texts = new ArrayList<String>();
            while (rows.next()) {
                texts.add(rows.getString(1));
            }
            return texts;
        }
    }

    private static long number(Statement s, String query) throws SQLException {
        return Long.parseLong(texts(s, query).getFirst());
    }

    /** Whether the lake has no data yet. */
    public boolean isEmpty() {
        return data().values().stream().allMatch(rows -> rows == 0);
    }

    /** Whether no data has changed between the two; sessions may have. */
    public boolean isSameData(LakeContents other) {
        return migrations.equals(other.migrations)
                && generations.equals(other.generations)
                && data().equals(other.data());
    }

    private Map<String, Long> data() {
        var data = new TreeMap<>(tables);
        data.keySet().removeAll(IDENTITY);
        return data;
    }
}
