package datapunk.lake.store.day;

import datapunk.lake.pg.Sql;
import datapunk.lake.pg.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;

/** Moves the items of one stream between {@code item} and {@code hidden_item}, as {@code removed_item} says. */
public record HiddenItems(Connection connection, int shard, Stream stream) {
    /** Hides and counts what an import has written again. Costs one query while nothing is hidden or replaced. */
    void keepHidden(Collection<Integer> days) throws SQLException {
        if (days.isEmpty()) {
            return;
        }
        if (Statements.inline(connection).returnsRow(sql("hidden_any"))) {
            hide(days);
        }
    }

    /** Hides the items of these days that are marked as hidden. */
    public void hide(Collection<Integer> days) throws SQLException {
        run("hidden_add", days);
        run("hidden_count", days);
    }

    /** Shows the hidden items of these days that are no longer marked. */
    public void show(Collection<Integer> days) throws SQLException {
        run("hidden_remove", days);
        run("hidden_count", days);
    }

    /** Counts the items that are shown on these days. */
    void count(Collection<Integer> days) throws SQLException {
        run("hidden_count", days);
    }

    private void run(String name, Collection<Integer> days) throws SQLException {
        Statements.inline(connection)
                .update(sql(name), days.stream().mapToInt(Integer::intValue).toArray());
    }

    private String sql(String name) {
        return Sql.of(HiddenItems.class, name).formatted(shard, stream.id());
    }
}
