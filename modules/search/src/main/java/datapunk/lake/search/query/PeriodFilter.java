package datapunk.lake.search.query;

import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.feed.FeedApi.Presence;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.geo.WallClock;
import datapunk.lake.model.Fix;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.search.index.Columns;
import datapunk.lake.search.index.DerivedRecords.Derived;
import datapunk.lake.search.index.IndexSnapshot;
import datapunk.lake.search.index.Kinds;
import java.io.IOException;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The time filter of one search. A place is indexed at its last visit and a trip on its first day, but both match any
 * period in which the user was there.
 */
final class PeriodFilter {
    private static final long PLACE = Kinds.of(ObservationKind.PLACE.code());

    private final Period period;
    private final IndexSnapshot snapshot;
    private final ZoneId zone;
    private @Nullable Map<Long, Long> visitsByVersion;
    private @Nullable Set<Long> tripVersions;

    PeriodFilter(Period period, IndexSnapshot snapshot, ZoneId zone) {
        this.period = period;
        this.snapshot = snapshot;
        this.zone = zone;
    }

    PeriodFilter with(Period other) {
        return new PeriodFilter(other, snapshot, zone);
    }

    boolean matchesAll() {
        return period.always();
    }

    /** Whether a document matches, given its time from {@link #readTime}. */
    boolean matches(long time, Columns document) throws IOException {
        return period.always()
                || (document.kind() == Kinds.TRIP
                        ? findTrips().contains(document.version())
                        : time != FeedItem.NO_TIME && period.contains(time));
    }

    /** Returns the time by which a document is filtered, counted and sorted. */
    long readTime(Columns document, long offset) throws IOException {
        long time = document.time(offset);
        if (time == FeedItem.NO_TIME) {
            long noon = document.readCreated();
            return noon == FeedItem.NO_TIME ? noon : noon - offset;
        }
        return (PLACE & (1L << document.kind())) == 0 ? time : findVisit(document.version(), time);
    }

    /** Returns a time during a place's last visit in the period, or else the indexed time. */
    long findVisit(long version, long indexed) {
        if (indexed < period.to()) {
            return indexed;
        }
        if (visitsByVersion == null) {
            visitsByVersion = findVisits();
        }
        return visitsByVersion.getOrDefault(version, indexed);
    }

    private Map<Long, Long> findVisits() {
        Map<List<Integer>, Long> byPosition = new HashMap<>();
        for (Presence stay : snapshot.track()) {
            long start = Math.max(stay.start(), period.from());
            if (start < Math.min(stay.end(), period.to())) {
                // The last moment of the period may already be on the next day in the zone of the place.
                long time = stay.end() <= period.to() ? stay.end() - 1 : Math.max(start, period.to() - Fix.DAY / 2);
                byPosition.put(List.of(stay.lon(), stay.lat()), time);
            }
        }
        Map<Long, Long> visits = new HashMap<>();
        for (Derived place : snapshot.derived()) {
            Long time = byPosition.get(List.of(place.lon(), place.lat()));
            if (time != null) {
                visits.put(place.item().version(), time);
            }
        }
        return visits;
    }

    private Set<Long> findTrips() {
        if (tripVersions == null) {
            tripVersions = snapshot.derived().stream()
                    .filter(trip ->
                            trip.days() > 0 && overlaps(trip.item().key().start(), trip.days()))
                    .map(trip -> trip.item().version())
                    .collect(Collectors.toSet());
        }
        return tripVersions;
    }

    private boolean overlaps(long midnight, int days) {
        return Math.max(WallClock.toInstant(midnight, zone), period.from())
                < Math.min(WallClock.toInstant(midnight + days * Fix.DAY, zone), period.to());
    }
}
