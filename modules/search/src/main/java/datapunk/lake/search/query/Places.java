package datapunk.lake.search.query;

import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.feed.FeedApi.Presence;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.model.Locality;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.search.index.AreaNames;
import datapunk.lake.search.index.Columns;
import datapunk.lake.search.index.DerivedRecords;
import datapunk.lake.search.index.DerivedRecords.Derived;
import datapunk.lake.search.index.IndexSnapshot;
import datapunk.lake.search.index.Kinds;
import datapunk.lake.search.text.Tokens;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Turns the name of a place into the times when the user was there. For one search. */
final class Places {
    /** Between two stays in one area, the user is taken to have remained in it for at most this long. */
    private static final long MAX_GAP = Duration.ofDays(2).toMillis();

    private final Matcher visible;
    private final Trips trips;
    private final IndexSnapshot snapshot;
    private final Map<Long, Set<String>> namesByCell = new HashMap<>();
    private final Map<Locality, Set<String>> namesByLocality = new HashMap<>();

    /** Matches what happened while the user was somewhere, what has its own position there, and trips that stop there. */
    static final class Filter {
        /** Start, end, start, end … of the visits, strictly ascending. */
        private final long[] bounds;

        private final LongPredicate cells;

        /** The versions of the trips. */
        private final Set<Long> trips;

        Filter(long[] bounds, LongPredicate cells, Set<Long> trips) {
            this.trips = trips;
            this.bounds = bounds;
            this.cells = cells;
        }

        List<Period> visits() {
            return IntStream.range(0, bounds.length / 2)
                    .mapToObj(i -> new Period(bounds[2 * i], bounds[(2 * i) + 1]))
                    .toList();
        }

        boolean matches(long time, Columns document) throws IOException {
            if (document.kind() == Kinds.TRIP && trips.contains(document.version())) {
                return true;
            }
            long cell = document.cell();
            int at = Arrays.binarySearch(bounds, time);
            return (at >= 0 ? at + 1 : -at - 1) % 2 == 1 || (cell != FeedItem.NO_CELL && cells.test(cell));
        }
    }

    Places(Matcher visible) {
        this.visible = visible;
        this.snapshot = visible.snapshot();
        this.trips = new Trips(snapshot, this);
    }

    Trips getTrips() {
        return trips;
    }

    boolean isArea(String name) {
        String wanted = Tokens.compact(name);
        // "In us" is no country.
        return (!wanted.equals("us") || name.equals("US"))
                && (hasPhotos(wanted) || snapshot.track().stream().anyMatch(presence -> isIn(cell(presence), wanted)));
    }

    private boolean hasPhotos(String area) {
        try {
            return visible.exists(WordQuery.photosIn(area));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean isPlace(String name) {
        return !named(Tokens.compact(name)).isEmpty();
    }

    /** An area of this name, or the country with this code; failing that, the places of this name. */
    Filter filter(String name) {
        String wanted = Tokens.compact(name);
        Set<List<Integer>> named = named(wanted);
        if (!named.isEmpty() && !isArea(name)) {
            return new Filter(
                    visits(presence -> named.contains(List.of(presence.lon(), presence.lat())), 0),
                    _ -> false,
                    Set.of());
        }
        String code = name.strip().toUpperCase(Locale.ROOT);
        LongPredicate area = cell -> isIn(cell, wanted) || names(cell).contains(code);
        Set<Long> stopping = snapshot.derived().stream()
                .filter(record -> record.stops().stream().anyMatch(area::test))
                .map(trip -> trip.item().version())
                .collect(Collectors.toSet());
        return new Filter(visits(presence -> area.test(cell(presence)), MAX_GAP), area, stopping);
    }

    private Set<List<Integer>> named(String wanted) {
        return snapshot.derived().stream()
                .filter(record -> record.item().kind() == ObservationKind.PLACE && isNamed(record, wanted))
                .map(place -> List.of(place.lon(), place.lat()))
                .collect(Collectors.toSet());
    }

    private static boolean isNamed(Derived place, String wanted) {
        return Tokens.compact(place.item().texts().title()).equals(wanted)
                || (!place.streetLabel().isEmpty()
                        && Tokens.compact(place.streetLabel()).equals(wanted));
    }

    private long[] visits(Predicate<Presence> isThere, long maxGap) {
        LongStream.Builder bounds = LongStream.builder();
        long end = Long.MIN_VALUE;
        boolean hasLeft = true;
        for (Presence presence : snapshot.track()) {
            if (!isThere.test(presence)) {
                hasLeft = true;
                continue;
            }
            if (presence.start() > end + (hasLeft ? 0 : maxGap)) {
                if (end != Long.MIN_VALUE) {
                    bounds.add(end);
                }
                bounds.add(presence.start());
            }
            end = Math.max(end, presence.end() + 1);
            hasLeft = false;
        }
        return (end == Long.MIN_VALUE ? bounds : bounds.add(end)).build().toArray();
    }

    private static long cell(Presence presence) {
        return DerivedRecords.cell(presence.lon(), presence.lat());
    }

    /** Whether a cell is in the area with this {@link Tokens#compact} name. */
    boolean isIn(long cell, String name) {
        return names(cell).contains(name);
    }

    /** The names of a cell's town, region and country, and the country's code in capitals. */
    private Set<String> names(long cell) {
        return namesByCell.computeIfAbsent(
                cell,
                _ -> namesByLocality.computeIfAbsent(
                        Gazetteer.load().localityOfCell(cell), AreaNames::listWithCompact));
    }
}
