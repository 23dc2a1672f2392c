package datapunk.lake.search.answer;

import datapunk.lake.bus.search.AnswersApi.Candidate;
import datapunk.lake.bus.search.HistoryAnswer;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.bus.search.HistoryRelation;
import datapunk.lake.bus.search.HistoryRelation.Kind;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.search.subject.Anchor;
import datapunk.lake.search.subject.AnchorReader;
import datapunk.lake.search.subject.CallerData;
import datapunk.lake.search.subject.Fact;
import datapunk.lake.search.subject.FactScan;
import datapunk.lake.search.subject.PlaceCondition;
import datapunk.lake.search.subject.RecordNames;
import datapunk.lake.search.subject.RelatedTimes;
import datapunk.lake.search.subject.SubjectRules;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the related query of a question. It keeps the times of all anchors, but only the latest few themselves. */
final class AnchorSearch {
    private final CallerData data;
    private final HistoryQuery query;
    private final HistoryRelation relation;
    private final RelatedTimes times;

    /** Records that start together, such as an appointment in two calendars, are one choice. */
    private final NavigableMap<Long, Anchor> latest = new TreeMap<>();

    private @Nullable AnchorReader reader;
    private int count;
    private boolean hasOneName = true;
    private LocalDate firstDay = LocalDate.MAX;
    private LocalDate lastDay = LocalDate.MIN;

    /** The question and its related query must be complete, with their names resolved. */
    AnchorSearch(CallerData data, HistoryQuery query) {
        this.data = data;
        this.query = query;
        relation = query.relation().orElseThrow();
        times = new RelatedTimes(query);
    }

    /** Finds the anchors at a place, and returns whether there are any; fault {@code question-invalid}. */
    boolean run(PlaceCondition place) throws IOException {
        HistoryQuery related = RelationValidator.toScan(relation.related());
        // Each currency has its own largest amount.
        Map<String, Aggregation> winners = new TreeMap<>();
        boolean hasWinner = RelationValidator.selectsOneRecord(related);
        Consumer<Fact> matches = hasWinner
                ? fact -> winners.computeIfAbsent(
                                MoneyAggregation.findCurrency(related, fact),
                                _ -> new Aggregation(related, 0, OptionalInt.empty()))
                        .add(fact)
                : fact -> add(readAnchor(fact));
        boolean isWhole = needsWholeRecords(related);
        HistoryQuery scanned = isWhole ? related.withPeriod(Optional.empty(), Optional.empty()) : related;
        var scan = new FactScan(data, scanned, place, Optional.empty(), fact -> {
            if (fact.isDated() && (!isWhole || overlaps(readAnchor(fact), related))) {
                matches.accept(fact);
            }
        });
        var anchors = new AnchorReader(scan);
        reader = anchors;
        if (!scan.run()) {
            return false;
        }
        for (Aggregation best : winners.values()) {
            if (related.by().isPresent()) {
                best.listWinningDays(scan).forEach(day -> add(anchors.readDay(day)));
            } else {
                best.listWinners().forEach(fact -> add(readAnchor(fact)));
            }
        }
        return count > 0;
    }

    /**
     * Whether the period of the related query only picks visits or trips. "After my visit to Spain in April" begins at
     * its end in May, whereas "days at home in April" end with the month.
     */
    private boolean needsWholeRecords(HistoryQuery related) {
        boolean isOfAllTheirDays = !relation.kind().isOrder()
                && relation.days().isEmpty()
                && !relation.isUnique()
                && !RelationValidator.selectsOneRecord(related);
        return (related.subject() == Subject.VISITS || related.subject() == Subject.TRIPS)
                && related.by().isEmpty()
                && !SubjectRules.selectsDaysByCount(related)
                && !isOfAllTheirDays;
    }

    private static boolean overlaps(Anchor anchor, HistoryQuery related) {
        return !anchor.lastDay().isBefore(related.from().orElse(LocalDate.MIN))
                && !anchor.firstDay().isAfter(related.to().orElse(LocalDate.MAX));
    }

    private Anchor readAnchor(Fact fact) {
        return Objects.requireNonNull(reader).read(fact);
    }

    private void add(Anchor anchor) {
        long start = anchor.time().from();
        if (relation.start().map(Instant::toEpochMilli).orElse(start) != start || !times.reaches(anchor)) {
            return;
        }
        QueryValidator.require(
                relation.kind() != Kind.DURING || anchor.coversDays() || !SubjectRules.isKnownByDay(query.subject()),
                "This is known only by the day, and the anchor is shorter. Use the relation `same-day`.");
        times.add(anchor);
        count++;
        hasOneName = hasOneName && (latest.isEmpty() || findLatest().name().equals(anchor.name()));
        firstDay = anchor.firstDay().isBefore(firstDay) ? anchor.firstDay() : firstDay;
        lastDay = anchor.lastDay().isAfter(lastDay) ? anchor.lastDay() : lastDay;
        if (latest.size() < AnswerEngine.MAX_CANDIDATES || start > latest.firstKey()) {
            latest.putIfAbsent(start, anchor);
        }
        if (latest.size() > AnswerEngine.MAX_CANDIDATES) {
            latest.pollFirstEntry();
        }
    }

    private Anchor findLatest() {
        return latest.sequencedValues().getLast();
    }

    RelatedTimes times() {
        return times;
    }

    /** Whether the question means one anchor, and several match or share first place. */
    boolean isAmbiguous() {
        return latest.size() > 1
                && (relation.needsOneAnchor() || RelationValidator.selectsOneRecord(relation.related()));
    }

    /** Returns the question for each of the latest anchors, the latest first. */
    List<Candidate> listCandidates() throws IOException {
        Map<ItemId, String> titles = loadTitles();
        return latest.reversed().values().stream()
                .map(anchor -> new Candidate(
                        anchor.id().map(titles::get).orElse(anchor.name()),
                        anchor.clock().map(LocalTime::toString).orElse(""),
                        Optional.of(anchor.firstDay()),
                        query.with(relation.choose(
                                Instant.ofEpochMilli(anchor.time().from())))))
                .toList();
    }

    /** Describes the anchors for the answer. */
    HistoryAnswer.Anchor describe() throws IOException {
        Anchor one = findLatest();
        if (latest.size() > 1) {
            return new HistoryAnswer.Anchor(hasOneName ? one.name() : "", firstDay, lastDay, "", count);
        }
        return new HistoryAnswer.Anchor(
                one.id().map(loadTitles()::get).orElse(one.name()),
                firstDay,
                lastDay,
                one.id().map(ItemId::text).orElse(""),
                1);
    }

    private Map<ItemId, String> loadTitles() throws IOException {
        return RecordNames.loadTitles(
                data,
                relation.related().subject(),
                latest.values().stream().flatMap(anchor -> anchor.id().stream()).toList());
    }
}
