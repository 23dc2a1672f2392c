package datapunk.lake.search.answer;

import datapunk.lake.bus.search.HistoryAnswer.Evidence;
import datapunk.lake.bus.search.HistoryAnswer.GroupRow;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.search.subject.DayCoverage;
import datapunk.lake.search.subject.Fact;
import datapunk.lake.search.subject.Fact.Label;
import datapunk.lake.search.subject.FactScan;
import java.io.IOException;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One tally for each town, month or other group of a question. */
final class GroupTallies {
    private static final int MAX_GROUPS = 100_000;

    private final HistoryQuery query;
    private final Quantity quantity;
    private final Map<String, Group> groups = new HashMap<>();
    private @Nullable LocalDate previousDay;
    private List<Label> previousLabels = List.of();

    private record Group(Label label, FactTally tally) {}

    /** A group as a row, and its latest record unless it has none. */
    record RankedGroup(GroupRow row, List<Evidence> evidence) {}

    GroupTallies(HistoryQuery query, Quantity quantity) {
        this.query = query;
        this.quantity = quantity;
    }

    void add(Fact fact) {
        for (Label label : listLabels(fact)) {
            open(label).tally().add(fact);
            QueryValidator.require(
                    groups.size() <= MAX_GROUPS, "There are more than 100,000 groups. Choose a shorter period.");
        }
    }

    /** The groups of the calendar are formatted once for successive facts of a day. */
    private List<Label> listLabels(Fact fact) {
        Grouping by = query.by().orElse(null);
        if (by == null) {
            return List.of();
        }
        if (!fact.day().equals(previousDay) || !(by.isInterval() || by == Grouping.WEEKDAY)) {
            previousDay = fact.day();
            previousLabels = fact.label(by);
        }
        return previousLabels;
    }

    private Group open(Label label) {
        return groups.computeIfAbsent(label.key(), _ -> new Group(label, new FactTally(query, quantity)));
    }

    /**
     * Decides which groups of time can have the smallest sum. With runs from 20 January to 10 May and none in March,
     * March competes with zero, while January and May are only partly known and do not compete. A day needs a record,
     * and must be over.
     */
    void selectComparable(FactScan scan) throws IOException {
        Grouping by = query.by().orElseThrow();
        if (quantity.isMean() || !(by.isInterval() || by == Grouping.WEEKDAY)) {
            return;
        }
        if (by == Grouping.DAY) {
            groups.keySet().removeIf(day -> !LocalDate.parse(day).isBefore(scan.findToday()));
            return;
        }
        DayCoverage coverage = DayCoverage.read(scan);
        Set<Label> whole = coverage.listKnownDays().stream()
                .filter(day -> by == Grouping.WEEKDAY || coverage.coversInterval(day, by))
                .map(day -> Label.ofDay(day, by))
                .collect(Collectors.toSet());
        groups.values().removeIf(group -> !whole.contains(group.label()));
        whole.forEach(this::open);
    }

    /** Lists the groups, the winner first. */
    List<RankedGroup> rank() {
        int sign = query.operation() == Operation.SMALLEST ? 1 : -1;
        return groups.values().stream()
                .sorted(Comparator.<Group>comparingDouble(
                                group -> sign * group.tally().combine())
                        .thenComparing(group -> group.label().name())
                        .thenComparing(group -> group.label().key()))
                .map(this::describe)
                .toList();
    }

    private RankedGroup describe(Group group) {
        Grouping by = query.by().orElseThrow();
        Label label = group.label();
        var row = new GroupRow(
                label.name(),
                by == Grouping.COUNTRY ? label.key() : "",
                by == Grouping.PLACE || by == Grouping.PERSON ? label.key() : "",
                label.detail(),
                group.tally().state(),
                group.tally().findLatest().map(Evidence::date),
                group.tally().countPhotoDays() > 0,
                Optional.empty());
        return new RankedGroup(row, group.tally().findLatest().stream().toList());
    }
}
