package datapunk.lake.store.timeline;

import datapunk.lake.model.correction.Correction;
import datapunk.lake.store.timeline.Windows.Window;
import datapunk.lake.timeline.Habits;
import datapunk.lake.timeline.Timeline;
import datapunk.lake.timeline.stay.Stay;
import datapunk.lake.timeline.track.Metres;
import datapunk.lake.timeline.track.Track;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Follows a live phone at a cost that depends neither on the size of the lake nor on the length of the current stay. It
 * derives only the last hour of the last settled stay and what follows. That stay keeps its start and its place.
 */
record LiveTail(Windows windows) {
    private static final long HOUR = 3_600_000;
    /** A stay that began this long ago no longer changes with new fixes, except for its end; milliseconds. */
    private static final long SETTLED = HOUR / 2;
    /** Without a stay in so much time, whole days are derived; milliseconds. */
    private static final long LONGEST = 24 * HOUR;
    /** An hour of fixes may put the middle of a new place this far from where the whole stay puts it, metres. */
    private static final double SAME_PLACE = 150;

    /**
     * Updates the timeline after fixes were added.
     *
     * @param since time of the last fix before them, UTC milliseconds
     * @return false if nothing was done, because more context is needed
     */
    boolean follow(long since, List<Correction> corrections, Habits habits) throws SQLException {
        Optional<Stay> settled = windows.rows()
                .stayBefore(since - SETTLED)
                .filter(s -> s.end() > since - LONGEST
                        && !s.isCorrected()
                        && s.statedBy().isEmpty());
        if (settled.isEmpty()) {
            return false;
        }
        Stay known = settled.get();
        long from = Math.min(known.end(), since) - HOUR;
        Track track = windows.tracks().since(from, TimelineRows.LAST_DAY);
        Window window = windows.derive(track, from, TimelineRows.LAST, corrections, habits.with(track, corrections));
        List<Stay> overlapping = window.timeline().stays().stream()
                .filter(s -> s.start() < known.end() && s.end() > known.start())
                .toList();
        if (overlapping.size() != 1 || !isSamePlace(known, overlapping.getFirst())) {
            return false;
        }
        long end = overlapping.getFirst().end();
        int added = track.firstFrom(end + 1) - track.firstFrom(known.end() + 1);
        Timeline after = window.timeline().in(end, TimelineRows.LAST);
        Timeline inner = window.timeline().in(Math.min(known.end(), end), TimelineRows.LAST);
        windows.store(new Window(
                Math.min(known.end(), end),
                TimelineRows.LAST,
                new Timeline(after.stays(), after.moves(), after.rules(), inner.outliers()),
                window.filled(),
                window.stated()));
        windows.rows().resize(known, end, Math.max(1, known.fixes() + added));
        return true;
    }

    private static boolean isSamePlace(Stay a, Stay b) {
        return Metres.between(a.lon(), a.lat(), b.lon(), b.lat(), Math.cos(Math.toRadians(a.lat() / 1e7))) < SAME_PLACE;
    }
}
