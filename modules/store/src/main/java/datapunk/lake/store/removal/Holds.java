package datapunk.lake.store.removal;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.pg.Statements;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Records why entries are hidden. If two selections and the trash of its source hold an email, it is shown again when all
 * three have let go, or when the user restores it.
 */
record Holds(Statements statements, int shard) {
    /** The holder of what the user has hidden singly. */
    static final String USER = "user";

    /** The holder of what sources have in their trash. */
    static String ofTrash(ObservationKind kind) {
        return "trash:" + kind.code();
    }

    /** Adds holds with their weights. Some of their entries were hidden {@code earlier}. */
    void add(String holder, Map<ItemId, Integer> weights, Set<ItemId> earlier) throws SQLException {
        statements.update(
                "holds_add",
                shard,
                holder,
                EntryMarks.toTexts(earlier),
                EntryMarks.toTexts(weights.keySet()),
                weights.values().stream().mapToInt(weight -> weight).toArray());
    }

    /** Lists at most so many entries of a holder. */
    List<ItemId> list(String holder, int most) throws SQLException {
        return statements
                .query("holds_list", holder, shard, most)
                .list(row -> ItemId.parse(row.getString(1)).orElseThrow());
    }

    /** Ends some holds, and returns the entries that have none left. */
    List<ItemId> release(String holder, Collection<ItemId> entries) throws SQLException {
        List<ItemId> free = new ArrayList<>();
        statements
                .query("holds_release", holder, shard, EntryMarks.toTexts(entries))
                .forEach(row -> {
                    if (row.getBoolean(2)) {
                        free.add(ItemId.parse(row.getString(1)).orElseThrow());
                    }
                });
        return free;
    }

    /** Ends all holds on those of some entries that no longer have a hidden item. */
    void clear(String[] entries) throws SQLException {
        statements.update("holds_clear", shard, entries);
    }
}
