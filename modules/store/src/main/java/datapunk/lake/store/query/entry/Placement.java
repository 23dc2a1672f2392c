package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.geo.Geodesy;
import datapunk.lake.geo.WallClock;
import datapunk.lake.store.query.entry.Photo.Capture;
import datapunk.lake.store.ways.PlaceId;
import datapunk.lake.timeline.life.Position;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;

/**
 * When and where a photo was taken, given the user's timeline. The rules are those of {@link EntriesAnswer}.
 *
 * @param time UTC milliseconds; 0 if it is undated
 * @param isFloating whether the time is still wall-clock time, because only the viewer's zone can apply
 * @param day the user's local day since 1970, or {@link Change#TIMELESS}; empty if the viewer's zone decides
 * @param zone the one to show its time in
 * @param isInferred whether the position is the user's, not the photo's own
 * @param place the {@link PlaceId#cell} of the stay that it was taken at
 */
public record Placement(
        long time,
        boolean isFloating,
        Optional<Integer> day,
        Optional<ZoneId> zone,
        Optional<Position> position,
        boolean isInferred,
        Optional<Long> place) {
    /** A photo that was taken further from a stay does not belong to its place. */
    public static final int PLACE_METRES = 500;

    /** The placements of some photos, in the same order. */
    public static List<Placement> of(RowSource source, List<Capture> captures) {
        LongSummaryStatistics range = captures.stream()
                .mapToLong(Capture::time)
                .filter(time -> time != ItemId.NO_TIME)
                .summaryStatistics();
        var period = range.getCount() == 0 ? new Period(0, 1) : new Period(range.getMin(), range.getMax() + 1);
        var whereabouts = new Whereabouts(source, period, ZoneOffset.UTC);
        var positions = new Positions(
                source,
                captures.stream()
                        .filter(capture -> capture.time() != ItemId.NO_TIME)
                        .map(capture -> instant(capture, whereabouts))
                        .toList());
        return captures.stream()
                .map(capture ->
                        capture.time() == ItemId.NO_TIME ? undated(capture) : dated(capture, whereabouts, positions))
                .toList();
    }

    private static long instant(Capture capture, Whereabouts whereabouts) {
        return capture.isWallClock() ? whereabouts.instant(capture.time()) : capture.time();
    }

    private static Placement undated(Capture capture) {
        return new Placement(
                0, false, Optional.of(Change.TIMELESS), Optional.empty(), capture.position(), false, Optional.empty());
    }

    private static Placement dated(Capture capture, Whereabouts whereabouts, Positions positions) {
        long time = instant(capture, whereabouts);
        boolean isFloating =
                capture.isWallClock() && whereabouts.knownZoneOf(capture.time()).isEmpty();
        Optional<ZoneId> userZone = isFloating ? Optional.empty() : whereabouts.at(time);
        Optional<Position> own = capture.position();
        Optional<Position> position =
                own.or(() -> isFloating || capture.forbidsInference() ? Optional.empty() : positions.at(time));
        return new Placement(
                time,
                isFloating,
                (isFloating ? Optional.<ZoneId>of(ZoneOffset.UTC) : userZone).map(zone -> (int)
                        LocalDate.ofInstant(Instant.ofEpochMilli(time), zone).toEpochDay()),
                own.map(at -> WallClock.zoneAt(at.lon() / 1e7, at.lat() / 1e7))
                        .or(() -> userZone)
                        .or(capture::recordedZone),
                position,
                own.isEmpty() && position.isPresent(),
                position.flatMap(at -> positions.stay(time).filter(stay -> isNear(at, stay)))
                        .map(stay -> PlaceId.cell(stay.lon(), stay.lat())));
    }

    private static boolean isNear(Position a, Position b) {
        return Geodesy.distanceMetres(a.lon() / 1e7, a.lat() / 1e7, b.lon() / 1e7, b.lat() / 1e7) <= PLACE_METRES;
    }
}
