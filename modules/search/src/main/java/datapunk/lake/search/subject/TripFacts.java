package datapunk.lake.search.subject;

import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.store.Period;
import datapunk.lake.search.subject.Fact.Label;
import io.vertx.core.json.JsonObject;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the trips. A trip leads to every town in which a night was spent. */
final class TripFacts {
    private TripFacts() {}

    static void read(FactScan scan) {
        JsonObject life = scan.data.readOverview();
        List<JsonObject> towns = CallerData.listObjects(life, "towns");
        for (JsonObject trip : CallerData.listObjects(life, "trips")) {
            if (!TitleWords.areIn(
                    trip.getString("name", ""), scan.query.conditions().title())) {
                continue;
            }
            LocalDate first = LocalDate.parse(trip.getString("from"));
            List<Site> stops = CallerData.listArrays(trip, "stops").stream()
                    .filter(stop -> stop.getInteger(0) >= 0)
                    .map(stop -> towns.get(stop.getInteger(0)))
                    .map(town -> new Site(Site.locate(town)))
                    .toList();
            String name = trip.getString(
                    "name", stops.stream().map(Site::describe).distinct().collect(Collectors.joining(", ")));
            Set<Optional<List<Label>>> groups = new HashSet<>();
            for (Site stop : stops.isEmpty() ? List.of(Site.UNKNOWN) : stops) {
                if (scan.place.sites().test(stop, first)
                        && groups.add(
                                scan.query.by().filter(Grouping::isLocation).map(stop::label))) {
                    offer(scan, first, trip.getInteger("nights"), stop, name);
                }
            }
        }
    }

    private static void offer(FactScan scan, LocalDate first, int nights, Site stop, String name) {
        var time = new Period(scan.timeline.findStart(first), scan.timeline.findStart(first.plusDays(nights + 1L)));
        Fact trip =
                Fact.of(first, time, stop, name, Map.of(Measure.NIGHTS, (double) nights, Measure.DAYS, nights + 1.0));
        if (SubjectRules.isSplitByDay(scan.query)) {
            first.datesUntil(first.plusDays(scan.hasMeasure(Measure.DAYS) ? nights + 1L : nights))
                    .forEach(day -> scan.offerPart(trip, Fact.of(day, time, stop, name, Map.of(Measure.NIGHTS, 1.0))));
        } else {
            scan.offer(trip);
        }
    }
}
