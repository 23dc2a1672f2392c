package datapunk.lake.search.subject;

import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.bus.store.LifePart;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.model.Fix;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Turns the facts of a related query into anchors. */
public final class AnchorReader {
    private static final int MAX_TRIPS = 10_000;

    /** A day on which the clocks change is this much shorter or longer. */
    private static final long CLOCK_CHANGE = Duration.ofHours(1).toMillis();

    private final HistoryQuery query;
    private final TimelineOutline timeline;

    /** The facts of trips have only days, so the times of leaving and returning are read separately. */
    private final Map<LocalDate, Period> tripsByFirstDay;

    /** A reader for the facts of a scan. */
    public AnchorReader(FactScan scan) {
        query = scan.query;
        timeline = scan.timeline;
        tripsByFirstDay = query.subject() == Subject.TRIPS ? readTripTimes(scan.data) : Map.of();
    }

    /** Reads when the user left and returned, by the first day of each trip. */
    public static Map<LocalDate, Period> readTripTimes(CallerData data) {
        var all = new Question.Life(data.asker().owner(), LifePart.TRIPS, Period.ALWAYS, MAX_TRIPS, Optional.empty());
        Map<LocalDate, Period> times = new HashMap<>();
        for (JsonObject trip : CallerData.listObjects(data.read(all), "trips")) {
            times.put(
                    LocalDate.parse(trip.getString("first_day")),
                    new Period(
                            trip.getInstant("start").toEpochMilli(),
                            trip.getInstant("end").toEpochMilli()));
        }
        return times;
    }

    /** Describes a fact that has a date. */
    public Anchor read(Fact fact) {
        if (SubjectRules.hasOneRecordPerDay(query.subject())
                || SubjectRules.selectsDaysByCount(query)
                || fact.lacksTime()) {
            return readDay(fact.day());
        }
        var time = new Period(fact.start(), Math.max(fact.end(), fact.start() + 1));
        boolean isAllDay = query.subject() == Subject.EVENTS
                && Double.isNaN(fact.measure(Measure.DURATION))
                && fact.end() > fact.start();
        if (isAllDay || query.subject() == Subject.TRIPS || query.subject() == Subject.HOMES) {
            long days = Math.max(1, Math.round((fact.end() - fact.start()) / (double) Fix.DAY));
            Period exact = tripsByFirstDay.getOrDefault(fact.day(), time);
            return new Anchor(
                    fact.name(), fact.id(), exact, fact.day(), fact.day().plusDays(days - 1), Optional.empty(), true);
        }
        LocalTime clock =
                LocalTime.ofInstant(Instant.ofEpochMilli(fact.start()), timeline.findZone(fact.start(), fact.site()));
        // A record that has only a date is stored at midnight.
        boolean isDateAlone = clock.equals(LocalTime.MIDNIGHT);
        // A visit to a country has the name of its first town.
        boolean isVisit =
                query.subject() == Subject.VISITS && query.conditions().hasPlace();
        boolean isArea = isVisit && fact.name().equals(fact.site().locality().town());
        LocalDate lastDay = timeline.findLastDay(fact.start(), fact.end());
        return new Anchor(
                isArea ? query.conditions().place() : fact.name(),
                fact.id(),
                time,
                fact.day(),
                lastDay.isBefore(fact.day()) ? fact.day() : lastDay,
                Optional.of(clock.truncatedTo(ChronoUnit.MINUTES)).filter(_ -> !isDateAlone),
                time.to() - time.from() >= Fix.DAY - CLOCK_CHANGE);
    }

    /** Describes a whole day. */
    public Anchor readDay(LocalDate day) {
        var time = new Period(timeline.findStart(day), timeline.findStart(day.plusDays(1)));
        return new Anchor("", Optional.empty(), time, day, day, Optional.empty(), true);
    }
}
