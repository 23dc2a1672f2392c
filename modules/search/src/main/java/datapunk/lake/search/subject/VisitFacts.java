package datapunk.lake.search.subject;

import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.bus.store.Period;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads visits, and the days and nights in places, towns and countries. */
final class VisitFacts {
    /** After this long without data, a stay in the same area is a new visit. */
    private static final long MAX_INTERRUPTION = Duration.ofDays(14).toMillis();

    private final FactScan scan;
    private final Optional<Grouping> level;
    private final boolean isByArea;
    private final Period bounds;

    private VisitFacts(FactScan scan) {
        this.scan = scan;
        level = scan.query.subject() == Subject.COUNTRIES
                ? Optional.of(Grouping.COUNTRY)
                : scan.query.by().filter(Grouping::isLocation);
        isByArea = !level.equals(Optional.of(Grouping.PLACE))
                && (scan.query.conditions().hasPlace() ? scan.place.isArea() : level.isPresent());
        bounds = scan.findBounds();
    }

    static void read(FactScan scan) {
        if (scan.query.operation() == Operation.AT) {
            WhereaboutsFacts.read(scan);
        } else if (scan.hasMeasure(Measure.NIGHTS)) {
            scan.timeline.nights.forEach((day, site) -> {
                long midnight = scan.timeline.findStart(day.plusDays(1));
                scan.offer(Fact.of(
                        day, new Period(midnight, midnight), site, site.describe(), Map.of(Measure.NIGHTS, 1.0)));
            });
        } else {
            new VisitFacts(scan).readVisits();
        }
    }

    private void readVisits() {
        List<TimelineOutline.Stay> visit = new ArrayList<>();
        boolean skipsTransfers = isByArea && (scan.query.subject() != Subject.VISITS || level.isPresent());
        for (TimelineOutline.Stay stay : scan.timeline.stays.values()) {
            if ((skipsTransfers && !stay.countsForArea())
                    || (!isByArea && stay.site().placeId().isEmpty())) {
                continue;
            }
            boolean isThere = scan.place.sites().test(stay.site(), scan.timeline.findDay(stay.start(), stay.site()));
            if (!visit.isEmpty() && !(isThere && continues(visit.getLast(), stay))) {
                offer(visit);
                visit.clear();
            }
            if (isThere && stay.start() < bounds.to() && stay.end() > bounds.from()) {
                visit.add(stay);
            }
        }
        if (!visit.isEmpty()) {
            offer(visit);
        }
    }

    private boolean continues(TimelineOutline.Stay before, TimelineOutline.Stay stay) {
        return isByArea
                && stay.start() - before.end() <= MAX_INTERRUPTION
                && level.map(by -> before.site().label(by).equals(stay.site().label(by)))
                        .orElse(true);
    }

    /** The time of a visit includes the ways between its stays. */
    private void offer(List<TimelineOutline.Stay> visit) {
        List<Fact> parts = new ArrayList<>();
        long left = visit.getFirst().start();
        for (TimelineOutline.Stay stay : visit) {
            boolean hasWay = stay.start() - left <= TimelineOutline.MAX_GAP && !scan.hasMeasure(Measure.DAYS);
            String name = isByArea ? stay.site().locality().town() : stay.site().name();
            scan.splitByDay(
                    Math.max(bounds.from(), hasWay ? left : stay.start()),
                    Math.min(bounds.to(), stay.end()),
                    (day, part) -> parts.add(Fact.of(
                            day,
                            part,
                            stay.site(),
                            name,
                            Map.of(Measure.DURATION, (part.to() - part.from()) / 1000.0))));
            left = stay.end();
        }
        if (SubjectRules.isSplitByDay(scan.query)) {
            parts.forEach(scan::offer);
        } else if (!parts.isEmpty()) {
            Fact first = parts.getFirst();
            double seconds = parts.stream()
                    .mapToDouble(part -> part.measure(Measure.DURATION))
                    .sum();
            double days = (double) parts.stream().map(Fact::day).distinct().count();
            scan.offer(Fact.of(
                    first.day(),
                    new Period(first.start(), parts.getLast().end()),
                    first.site(),
                    first.name(),
                    Map.of(Measure.DURATION, seconds, Measure.DAYS, days)));
        }
    }
}
