package datapunk.lake.search.answer;

import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryRelation;
import io.vertx.core.json.JsonObject;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names each side of a comparison by what sets it apart, such as {@code cycle}, {@code Maja Holm} or {@code 2022-03}.
 * Several differences are joined by commas, and a side that only lacks a condition of the others is {@code all}.
 */
final class SideNames {
    /** These say more than the subject, so they replace it. */
    private static final List<String> RECORD_FIELDS = List.of(
            "mode", "sport", "kind", "channel", "service", "title", "artist", "track", "person", "place", "currency");

    private static final List<String> LABELLED_FIELDS = List.of("min", "max", "bounded", "without", "by");

    private final List<HistoryQuery> sides;

    SideNames(List<HistoryQuery> sides) {
        this.sides = sides;
    }

    String name(HistoryQuery side) {
        List<String> parts = new ArrayList<>();
        RECORD_FIELDS.forEach(field -> addDifference(parts, side, one -> read(one, field)));
        if (parts.isEmpty()) {
            addDifference(parts, side, one -> read(one, "subject"));
        }
        Stream.of("direction", "hours").forEach(field -> addDifference(parts, side, one -> read(one, field)));
        addDifference(parts, side, SideNames::describePeriod);
        addDifference(parts, side, one -> describeWeekdays(one.conditions().weekdays()));
        addDifference(
                parts,
                side,
                one -> one.relation().map(SideNames::describeRelation).orElse(""));
        if (parts.isEmpty()) {
            Stream.of("operation", "measure").forEach(field -> addDifference(parts, side, one -> read(one, field)));
            LABELLED_FIELDS.forEach(field -> addDifference(
                    parts, side, one -> read(one, field).isEmpty() ? "" : field + " " + read(one, field)));
        }
        if (parts.isEmpty()) {
            // Two places or people may differ only in their IDs.
            Stream.of("place", "person")
                    .filter(field -> differs(one -> read(one, field + "_id")))
                    .forEach(field -> parts.add(read(side, field)));
            parts.removeIf(String::isEmpty);
        }
        return parts.isEmpty() ? "all" : String.join(", ", parts);
    }

    private void addDifference(List<String> parts, HistoryQuery side, Function<HistoryQuery, String> text) {
        if (differs(text) && !text.apply(side).isEmpty()) {
            parts.add(text.apply(side));
        }
    }

    private boolean differs(Function<HistoryQuery, String> text) {
        return sides.stream().map(text).distinct().count() > 1;
    }

    private static String read(HistoryQuery side, String field) {
        JsonObject json = RecordJson.write(side);
        return String.valueOf(json.getValue(field, ""));
    }

    /** Returns a text such as {@code same-day without workouts run} or {@code after trips Japan}. */
    private static String describeRelation(HistoryRelation relation) {
        HistoryQuery related = relation.related();
        return Stream.of(
                        Stream.of(
                                RecordJson.write(relation).getString("relation"),
                                relation.days().orElse("")),
                        Stream.of(related.limits().without() ? "without" : "", read(related, "subject")),
                        RECORD_FIELDS.stream().map(field -> read(related, field)),
                        Stream.of("min", "max")
                                .map(field -> read(related, field).isEmpty() ? "" : field + " " + read(related, field)),
                        Stream.of(describePeriod(related)))
                .flatMap(Function.identity())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" "));
    }

    private static String describePeriod(HistoryQuery side) {
        if (side.from().isEmpty() || side.to().isEmpty()) {
            return side.from()
                    .map(day -> "since " + day)
                    .or(() -> side.to().map(day -> "until " + day))
                    .orElse("");
        }
        LocalDate from = side.from().get();
        LocalDate next = side.to().get().plusDays(1);
        if (from.getDayOfYear() == 1 && from.plusYears(1).equals(next)) {
            return Integer.toString(from.getYear());
        }
        if (from.getDayOfMonth() == 1 && from.plusMonths(1).equals(next)) {
            return YearMonth.from(from).toString();
        }
        return from.plusDays(1).equals(next)
                ? from.toString()
                : from + " – " + side.to().get();
    }

    private static String describeWeekdays(Set<DayOfWeek> days) {
        if (days.equals(EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY))) {
            return "weekdays";
        }
        if (days.equals(EnumSet.of(DayOfWeek.SATURDAY, DayOfWeek.SUNDAY))) {
            return "weekend";
        }
        return days.stream().sorted().map(RecordJson::toCode).collect(Collectors.joining(", "));
    }
}
