package datapunk.lake.store.timeline;

import datapunk.lake.geo.Gazetteer;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.store.timeline.FillingRows.Filled;
import datapunk.lake.timeline.Habits;
import datapunk.lake.timeline.Timeline;
import datapunk.lake.timeline.track.Track;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Derives periods of a timeline from the stored fixes and statements, and stores them. */
record Windows(Connection connection, int shard, ChangeBuilder shown, FixTracks tracks, TimelineRows rows) {
    /** What happened in a period, UTC milliseconds, and what is stated about it. */
    record Window(long from, long to, Timeline timeline, List<Filled> filled, StatementRows.Read stated) {
        /** A part of it. */
        Window in(long newFrom, long newTo) {
            return new Window(newFrom, newTo, timeline.in(newFrom, newTo), filled, stated);
        }
    }

    /** Derives a period (UTC milliseconds) from its track. Its edges lack context: store only an inner part. */
    Window derive(Track track, long from, long to, List<Correction> corrections, Habits habits) throws SQLException {
        StatementRows.Read stated = new StatementRows(connection, shard).read(from, to);
        Timeline timeline = Timeline.of(track, stated.statements(), corrections, habits, Gazetteer.load());
        return new Window(from, to, timeline, tracks.filled(track), stated);
    }

    /** Replaces everything that begins in the period of a window. */
    void store(Window window) throws SQLException {
        rows.replace(window.from, window.to, window.timeline);
        new OutlierRows(connection, shard, shown).replace(window.from, window.to, window.timeline.outliers());
        new FillingRows(connection, shard, shown).replace(window.from, window.to, window.filled);
        new StatementRows(connection, shard).replace(window.from, window.to, window.stated, window.timeline.rules());
    }
}
