package datapunk.lake.search.subject;

import datapunk.lake.bus.search.HistoryLimits;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import java.io.IOException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The days of a question's period on which the absence of a record means that nothing happened. */
public final class DayCoverage {
    private final FactScan scan;
    private final LocalDate first;
    private final LocalDate last;

    private DayCoverage(FactScan scan, RecordedDays all) {
        this.scan = scan;
        first = Collections.max(List.of(all.findFirst(), scan.query.from().orElse(LocalDate.MIN)));
        last = Collections.min(List.of(all.findLast(), scan.query.to().orElse(LocalDate.MAX), scan.findToday()));
    }

    /** Finds the coverage after a scan. If its records do not enclose the period, all of the subject is read. */
    public static DayCoverage read(FactScan scan) throws IOException {
        HistoryQuery query = scan.query;
        boolean isEnclosed = !scan.recorded.findFirst().isAfter(query.from().orElse(LocalDate.MIN))
                && !scan.recorded.findLast().isBefore(query.to().orElse(LocalDate.MAX));
        var everything = new HistoryQuery(
                Operation.COUNT,
                query.subject(),
                Optional.of(Measure.DAYS),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                query.conditions().keepSource(),
                HistoryLimits.NONE,
                List.of());
        boolean hasReadAll = query.from().isEmpty()
                && query.to().isEmpty()
                && query.conditions().equals(everything.conditions());
        if (scan.rules.isDaily() || isEnclosed || hasReadAll) {
            return new DayCoverage(scan, scan.recorded);
        }
        var whole = new FactScan(scan.data, everything, PlaceCondition.ANYWHERE, Optional.empty(), _ -> {});
        whole.run();
        return new DayCoverage(scan, whole.recorded);
    }

    /** Lists the wanted days between the subject's first and last record. */
    List<LocalDate> listDays() {
        return first.isAfter(last)
                ? List.of()
                : first.datesUntil(last.plusDays(1))
                        .filter(scan::isWanted)
                        .filter(scan::isRelated)
                        .toList();
    }

    /** Lists the same without the gaps of a subject that is recorded every day, such as location or steps. */
    public List<LocalDate> listKnownDays() {
        return listDays().stream()
                .filter(day -> !scan.rules.isDaily() || scan.recorded.contains(day))
                .toList();
    }

    /** Whether the week, month or year of a day is over, and lies within both the period and the subject's records. */
    public boolean coversInterval(LocalDate day, Grouping interval) {
        LocalDate start = switch (interval) {
            case WEEK -> day.with(DayOfWeek.MONDAY);
            case MONTH -> day.withDayOfMonth(1);
            default -> day.withDayOfYear(1);
        };
        LocalDate next = switch (interval) {
            case WEEK -> start.plusWeeks(1);
            case MONTH -> start.plusMonths(1);
            default -> start.plusYears(1);
        };
        return !start.isBefore(first) && !next.isAfter(last.plusDays(1)) && !next.isAfter(scan.findToday());
    }
}
