package datapunk.lake.store.ways;

import datapunk.lake.pg.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/** Deletes the stored route tiles of an account when its routes or their colours change, and has them drawn again. */
public record StoredTiles(Connection connection, int shard) {
    /** Another import may follow at once. */
    private static final Duration AFTER_WHOLE_LIFE = Duration.ofMinutes(1);

    /** A moving phone changes the routes every quarter of an hour, so tiles are drawn only when it rests. */
    private static final Duration AFTER_SOME_DAYS = Duration.ofMinutes(20);

    /** Follows a derivation of the whole timeline. */
    public void redrawSoon() throws SQLException {
        redrawAfter(AFTER_WHOLE_LIFE);
    }

    /** Follows any other change. */
    public void redrawLater() throws SQLException {
        redrawAfter(AFTER_SOME_DAYS);
    }

    private void redrawAfter(Duration delay) throws SQLException {
        Statements.inline(connection).update("delete from way_tile_job where shard_key = ?", shard);
        Statements.inline(connection).update("delete from way_tile where shard_key = ?", shard);
        new Statements(connection, StoredTiles.class).update("tile_job_add", delay.toSeconds(), shard);
    }
}
