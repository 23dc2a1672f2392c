package datapunk.lake.search.query;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.search.SearchRequest;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.index.Columns;
import datapunk.lake.search.index.IndexSnapshot;
import datapunk.lake.search.index.Kinds;
import datapunk.lake.search.syntax.ParsedQuery;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The filters that are checked on doc values.
 *
 * @param kinds a mask of {@link Kinds}
 * @param offset of the caller's zone in milliseconds, for wall-clock times and for counting days
 */
record RecordFilter(
        ReadableRecords readable,
        ReadableStatistics statistics,
        long kinds,
        PeriodFilter period,
        List<Places.Filter> places,
        long offset) {
    private static final int MAX_PLACES = 4;

    /** Everything that a caller may read. */
    static RecordFilter visible(Set<KindGroup> allowed, boolean showsSecrets, IndexSnapshot snapshot, ZoneId zone) {
        // The offset at New Year, so that years are counted exactly.
        long offset = LocalDate.now(zone)
                        .withDayOfYear(1)
                        .atStartOfDay(zone)
                        .getOffset()
                        .getTotalSeconds()
                * 1_000L;
        ReadableRecords readable = ReadableRecords.load(allowed, showsSecrets, snapshot);
        return new RecordFilter(
                readable,
                new ReadableStatistics(snapshot.reader(), readable),
                Kinds.ALL,
                new PeriodFilter(Period.ALWAYS, snapshot, zone),
                List.of(),
                offset);
    }

    /** This filter with those of a request and those in its text. */
    RecordFilter and(SearchRequest request, ParsedQuery query, Places known) {
        SearchRequest.Filters given = request.filters();
        Period narrowed = given.period();
        List<String> trips = query.values(ParsedQuery.TRIP);
        // Trips also limit the period, so that a place counts with its visit then, and not with its last one.
        List<String> periods = Stream.concat(query.values(ParsedQuery.TIME).stream(), trips.stream())
                .filter(days -> !days.isEmpty())
                .toList();
        for (String days : periods) {
            String first = days.substring(0, days.indexOf('/'));
            String last = days.substring(days.lastIndexOf('/') + 1);
            narrowed = new Period(
                    Math.max(narrowed.from(), midnight(first, 0, request.zone(), Long.MIN_VALUE)),
                    Math.min(narrowed.to(), midnight(last, 1, request.zone(), Long.MAX_VALUE)));
        }
        List<String> names = Stream.concat(
                        Stream.of(given.place()).filter(name -> !name.isBlank()),
                        query.values(ParsedQuery.PLACE).stream())
                .toList();
        if (!names.isEmpty() || !trips.isEmpty()) {
            Requests.requirePlaces(request.allowed());
        }
        if (names.size() + trips.size() > MAX_PLACES) {
            throw invalid("Too many place filters. Use at most " + MAX_PLACES + ".");
        }
        return new RecordFilter(
                readable,
                statistics,
                andKinds(request, query).kinds(),
                period.with(narrowed),
                Stream.concat(
                                names.stream().map(known::filter),
                                trips.stream().map(days -> known.getTrips().filter(days, request.zone())))
                        .toList(),
                offset);
    }

    /** This filter with only the kinds of a request and of its text. */
    RecordFilter andKinds(SearchRequest request, ParsedQuery query) {
        List<String> named = query.values(ParsedQuery.KIND).stream()
                .flatMap(codes -> Stream.of(codes.split(",", -1)))
                .toList();
        return andKinds(mask(request.filters().kinds()) & mask(named));
    }

    RecordFilter andKinds(long mask) {
        return new RecordFilter(readable, statistics, kinds & mask, period, places, offset);
    }

    boolean matchesAll() {
        return readable.hasEverything()
                && Long.bitCount(kinds & readable.kinds()) == Kinds.COUNT
                && period.matchesAll()
                && places.isEmpty();
    }

    boolean matches(Columns document) throws IOException {
        if ((kinds & (1L << document.kind())) == 0 || !readable.contains(document)) {
            return false;
        }
        if (period.matchesAll() && places.isEmpty()) {
            return true;
        }
        long time = readTime(document);
        if (!period.matches(time, document)) {
            return false;
        }
        for (Places.Filter place : places) {
            if (!place.matches(time, document)) {
                return false;
            }
        }
        return true;
    }

    long readTime(Columns document) throws IOException {
        return period.readTime(document, offset);
    }

    static RuntimeException invalid(String detail) {
        return Fault.user("search-invalid", detail).exception();
    }

    private static long midnight(String date, int daysLater, ZoneId zone, long ifOpen) {
        return date.equals(ParsedQuery.OPEN)
                ? ifOpen
                : LocalDate.parse(date)
                        .plusDays(daysLater)
                        .atStartOfDay(zone)
                        .toInstant()
                        .toEpochMilli();
    }

    private static long mask(List<String> codes) {
        long mask = codes.isEmpty() ? Kinds.ALL : 0;
        for (String code : codes) {
            if (Kinds.of(code) == 0) {
                String groups =
                        Arrays.stream(KindGroup.values()).map(KindGroup::code).collect(Collectors.joining(", "));
                throw invalid("Unknown kind \"" + code + "\". Use a group (" + groups + ") or a kind ("
                        + String.join(", ", Kinds.CODES) + ", " + Kinds.FILMS + ", " + Kinds.LISTENING + ").");
            }
            mask |= Kinds.of(code);
        }
        return mask;
    }
}
