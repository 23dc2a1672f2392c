package datapunk.lake.search.subject;

import datapunk.lake.bus.search.HistoryAnswer.Gaps;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Locality;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.KindGroup;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One pass over a subject. It applies the conditions that all subjects share, and notes the days with data. */
public final class FactScan {
    final CallerData data;
    final HistoryQuery query;
    final PlaceCondition place;

    /** Covers the days of the question in every time zone. */
    final Period around;

    final TimelineOutline timeline;
    final RecordedDays recorded;
    final SubjectRules rules;

    private final Optional<RelatedTimes> related;
    private final FactLimits limits;
    private final boolean isInner;
    private final Consumer<Fact> matches;

    /** No time zone has a later date yet. Records after it come from a wrong clock. */
    private final LocalDate latest = LocalDate.now(ZoneOffset.ofHours(14));

    private final long now = System.currentTimeMillis();
    private boolean hasMatch;
    private boolean hasLocation;
    private int untestedInInnerScan;
    private boolean innerScanLacksValues;
    private boolean hasUndatedData;
    private int withoutPlace;

    /** Reads the timeline for a valid question that the caller may ask. The facts come in any order. */
    public FactScan(
            CallerData data,
            HistoryQuery query,
            PlaceCondition place,
            Optional<RelatedTimes> related,
            Consumer<Fact> matches) {
        this.related = related;
        this.data = data;
        this.query = query;
        this.place = place;
        this.matches = matches;
        rules = SubjectRules.of(query.subject());
        around = new Period(
                query.from().map(day -> (day.toEpochDay() - 1) * Fix.DAY).orElse(Long.MIN_VALUE),
                query.to().map(day -> (day.toEpochDay() + 2) * Fix.DAY).orElse(Long.MAX_VALUE));
        boolean needsMoves = query.subject() == Subject.MOVES || query.operation() == Operation.AT;
        boolean needsNights = hasMeasure(Measure.NIGHTS)
                || (SubjectRules.hasOneRecordPerDay(query.subject())
                        && HealthSeries.of(query).kind() == ObservationKind.SLEEP);
        timeline = new TimelineOutline(
                data.allows(KindGroup.PLACES)
                        ? data.read(new Question.Outline(data.asker().owner(), around, needsMoves, needsNights))
                        : JsonObject.of(),
                data.asker().zone());
        recorded = rules.group() == KindGroup.PLACES && rules.isDaily() ? timeline.recorded : new RecordedDays();
        isInner = false;
        limits = new FactLimits(query, timeline, findBounds());
    }

    /** A scan of the same subject, period and place, which notes the days with data for the outer one. */
    private FactScan(FactScan outer, HistoryQuery query, Consumer<Fact> matches) {
        this.query = query;
        this.matches = matches;
        data = outer.data;
        place = outer.place;
        related = outer.related;
        rules = outer.rules;
        around = outer.around;
        timeline = outer.timeline;
        recorded = outer.recorded;
        isInner = true;
        limits = new FactLimits(query, timeline, findBounds());
    }

    /** The timeline of the period; empty if the caller may not read places. */
    public TimelineOutline timeline() {
        return timeline;
    }

    /** Passes on the matching facts, and returns whether the period has the data that the question needs. */
    public boolean run() throws IOException {
        if (SubjectRules.selectsDaysByCount(query)) {
            return new DailyCounts(this).run() && !innerScanLacksValues;
        }
        rules.reader().read(this);
        hasLocation |= !timeline.recorded.select(query).isEmpty();
        return hasData() && (hasLocation || !SubjectRules.needsLocation(query)) && !limits.lacksValues();
    }

    /** A short anchor without a run is a zero, and no gap, if there are workouts before and after it. */
    private boolean hasData() throws IOException {
        if (related.isEmpty()) {
            return !recorded.select(query).isEmpty() || hasUndatedData;
        }
        return recorded.select(query).stream().anyMatch(this::isRelated)
                || (!rules.isDaily() && !DayCoverage.read(this).listDays().isEmpty());
    }

    /** Whether the anchors leave any part of a day. */
    boolean isRelated(LocalDate day) {
        return related.map(times -> times.includes(day)).orElse(true);
    }

    /** Runs another question about the same subject, period and place, as {@link #run} does. */
    boolean runInner(HistoryQuery other, Consumer<Fact> itsMatches) throws IOException {
        var inner = new FactScan(this, other, itsMatches);
        boolean hasData = inner.run();
        untestedInInnerScan += inner.limits.countUntested();
        innerScanLacksValues = inner.limits.lacksValues();
        return hasData;
    }

    /** Notes a record without a date that a plain count of all time includes. */
    void noteUndatedRecord() {
        hasUndatedData |= query.from().isEmpty() && query.to().isEmpty() && IndexedSubjects.isPlainCount(query);
    }

    /** Notes a purchase without a date, which counts unless the question has a period. */
    void noteUndatedPurchase() {
        hasUndatedData |= around.always();
    }

    /** Notes a record of an inner scan that lacks its measure. */
    void noteMissingValue() {
        untestedInInnerScan++;
    }

    /** Returns the caller's date. */
    public LocalDate findToday() {
        return LocalDate.now(data.asker().zone());
    }

    /** Describes the gaps. A day without a call or a workout is none. */
    public Gaps describeGaps(int withoutMeasure) {
        int recordsWithoutValue = withoutMeasure + limits.countUntested() + untestedInInnerScan;
        RecordedDays needed = rules.isDaily() || query.subject() == Subject.HOMES ? recorded : timeline.recorded;
        return (rules.isDaily() || (SubjectRules.needsLocation(query) && query.subject() != Subject.PURCHASES))
                        && !needed.select(query).isEmpty()
                ? needed.describeGaps(query, findToday(), this::isRelated, recordsWithoutValue)
                : new Gaps(0, recordsWithoutValue, Optional.empty(), Optional.empty());
    }

    /** Counts the days, weeks, months or years that an average is divided by. Gaps and the future are left out. */
    public double countIntervals(Grouping unit) {
        NavigableSet<LocalDate> known = recorded.select(query);
        LocalDate today = findToday();
        Stream<LocalDate> days = rules.isDaily()
                ? known.stream()
                : query.from()
                        .or(() -> known.stream().findFirst())
                        .orElse(today)
                        .datesUntil(query.to()
                                .or(() -> known.reversed().stream().findFirst())
                                .orElse(today)
                                .plusDays(1))
                        .takeWhile(day -> !day.isAfter(today));
        return days.filter(this::isRelated)
                .mapToDouble(day -> switch (unit) {
                    case WEEK -> 1.0 / 7;
                    case MONTH -> 1.0 / day.lengthOfMonth();
                    case YEAR -> 1.0 / day.lengthOfYear();
                    default -> isWanted(day) && (place.equals(PlaceCondition.ANYWHERE) || isAtPlace(day)) ? 1 : 0;
                })
                .sum();
    }

    boolean isAtPlace(LocalDate day) {
        long start = timeline.findStart(day);
        return place.sites().test(timeline.locate(start), day)
                || timeline.stays.listBetween(start, timeline.findStart(day.plusDays(1))).stream()
                        .anyMatch(stay -> place.sites().test(stay.site(), day));
    }

    /** Whether a fact has met the conditions. */
    public boolean hasMatch() {
        // A reader that starts again for want of a match must not offer an untested record twice.
        return hasMatch || (limits.countUntested() > 0 && query.operation() != Operation.LAST);
    }

    /** Whether it runs for {@link DailyCounts}, which must know all records of a day. */
    boolean countsEachDay() {
        return isInner;
    }

    boolean hasMeasure(Measure measure) {
        return query.measure().equals(Optional.of(measure));
    }

    /** Passes on a fact that meets the conditions of its own subject, if it also meets the shared ones. */
    void offer(Fact fact) {
        offerPart(fact, fact);
    }

    /** Does the same for the part of a record that falls on a day or into the period. The limits test the record. */
    void offerPart(Fact record, Fact part) {
        if (isWanted(part.day()) && isOnWantedSideOfNow(part)) {
            offerWithinPeriod(record, part);
        }
    }

    /** Does the same for a part that is known to belong to the period, whatever its day. */
    void offerWithinPeriod(Fact record, Fact part) {
        hasLocation = hasLocation || !part.site().locality().equals(Locality.UNKNOWN);
        if (place.sites().test(part.site(), part.day())) {
            applyShared(record, part).ifPresent(this::accept);
        }
    }

    /** Passes on a fact that belongs to the place whatever its site, if it meets the other shared conditions. */
    void offerAtPlace(Fact fact) {
        if (isWanted(fact.day())) {
            applyShared(fact, fact).ifPresent(this::accept);
        }
    }

    /** Counts a fact that has no place, if it meets the other shared conditions. */
    void noteWithoutPlace(Fact fact) {
        if (isWanted(fact.day()) && applyShared(fact, fact).isPresent()) {
            withoutPlace++;
        }
    }

    /** Counts the payments that were left out because they have no place. */
    public int countWithoutPlace() {
        return withoutPlace;
    }

    private Optional<Fact> applyShared(Fact record, Fact part) {
        return related.map(times -> times.apply(part))
                .orElse(Optional.of(part))
                .flatMap(counted -> limits.apply(record, counted));
    }

    /** Passes on a fact that meets all conditions. */
    void accept(Fact fact) {
        hasMatch = true;
        matches.accept(fact);
    }

    /** Appointments and birthdays that are still to come count only for the next one, or in a period with an end. */
    private boolean isOnWantedSideOfNow(Fact fact) {
        if (!rules.hasFuture() || query.subject() == Subject.PURCHASES) {
            return true;
        }
        return switch (query.operation()) {
            case NEXT -> fact.start() >= now || (query.subject() == Subject.BIRTHDAYS && fact.end() > now);
            case LAST -> fact.start() <= now;
            default -> fact.start() <= now || query.to().isPresent();
        };
    }

    boolean isWanted(LocalDate day) {
        Set<DayOfWeek> weekdays = query.conditions().weekdays();
        if (day.equals(Fact.UNDATED)) {
            return around.always() && weekdays.isEmpty();
        }
        return (rules.hasFuture() || !day.isAfter(latest))
                && !day.isBefore(query.from().orElse(day))
                && !day.isAfter(query.to().orElse(day))
                && (weekdays.isEmpty() || weekdays.contains(day.getDayOfWeek()));
    }

    /** Returns the exact time of the question's days. */
    Period findBounds() {
        return new Period(
                query.from().map(timeline::findStart).orElse(Long.MIN_VALUE),
                query.to().map(day -> timeline.findStart(day.plusDays(1))).orElse(Long.MAX_VALUE));
    }

    /** Passes on each local day of a time, with the part of the time that falls on it. */
    void splitByDay(long start, long end, BiConsumer<LocalDate, Period> parts) {
        LocalDate last = timeline.findLastDay(start, end);
        for (LocalDate day = timeline.findDay(start, Site.UNKNOWN); !day.isAfter(last); day = day.plusDays(1)) {
            long from = Math.max(start, timeline.findStart(day));
            parts.accept(day, new Period(from, Math.max(from, Math.min(end, timeline.findStart(day.plusDays(1))))));
        }
    }
}
