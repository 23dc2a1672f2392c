package datapunk.lake.formats.calendar;

import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.vobject.Component;
import datapunk.lake.formats.vobject.Property;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A time zone that a calendar describes itself ({@code VTIMEZONE}). What it says holds, even if its name is that of
 * another zone.
 */
final class ZoneDefinition {
    /** Most descriptions of one zone that are used; real ones have up to about fifty. */
    private static final int MOST = 200;

    /** How many listed onsets take as long to go through as one yearly rule. */
    private static final int RULE_ONSETS = 16;

    /** A time of the year with an offset of its own. Offsets from UTC in seconds, times are local. */
    private record Observance(int from, int to, List<LocalDateTime> onsets, Optional<YearlyOnset> yearly) {
        /** When it began the last time before this one. */
        Optional<LocalDateTime> onset(LocalDateTime time) {
            // A time that a change of the clock skips still has the offset from before.
            LocalDateTime latest = time.minusSeconds(Math.max(0, to - from));
            Optional<LocalDateTime> last = yearly.flatMap(rule -> rule.until(latest));
            for (LocalDateTime onset : onsets) {
                if (!onset.isAfter(latest) && (last.isEmpty() || onset.isAfter(last.get()))) {
                    last = Optional.of(onset);
                }
            }
            return last;
        }
    }

    private final List<Observance> observances = new ArrayList<>();
    private final List<ZoneId> candidates = new ArrayList<>();
    private final Map<Integer, Optional<ZoneId>> names = new HashMap<>();

    /** The zone of a {@code VTIMEZONE}. */
    ZoneDefinition(Component zone) {
        for (String name : List.of("TZID", "X-LIC-LOCATION")) {
            ZoneNames.find(zone.text(name)).ifPresent(candidates::add);
        }
        for (Component part : zone.children()) {
            if (observances.size() < MOST) {
                observance(part).ifPresent(observances::add);
            }
        }
    }

    private static Optional<Observance> observance(Component part) {
        Optional<Integer> from = offset(part.text("TZOFFSETFROM"));
        Optional<Integer> to = offset(part.text("TZOFFSETTO"));
        Optional<CalendarTime> start = CalendarTime.parse(part.text("DTSTART"));
        if (to.isEmpty() || start.isEmpty()) {
            return Optional.empty();
        }
        int before = from.orElse(to.get());
        var onsets = new ArrayList<LocalDateTime>();
        onsets.add(start.get().local());
        for (Property dates : part.all("RDATE")) {
            for (String date : dates.parts(',')) {
                CalendarTime.parse(date).filter(_ -> onsets.size() < MOST).ifPresent(time -> onsets.add(time.local()));
            }
        }
        return Optional.of(new Observance(
                before,
                to.get(),
                onsets,
                part.first("RRULE").flatMap(rule -> YearlyOnset.parse(rule.value(), onsets.getFirst(), before))));
    }

    /** Seconds of {@code +0100} or {@code -043000}. */
    private static Optional<Integer> offset(String text) {
        try {
            return text.isEmpty()
                    ? Optional.empty()
                    : Optional.of(ZoneOffset.of(text).getTotalSeconds());
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    /** Returns how many onsets it holds, and goes through for each offset. A yearly rule counts as several. */
    int countOnsets() {
        return observances.stream()
                .mapToInt(one -> one.onsets().size() + (one.yearly().isPresent() ? RULE_ONSETS : 0))
                .sum();
    }

    /** Whether it says anything. */
    boolean isUsable() {
        return !observances.isEmpty();
    }

    /** The offset from UTC at a local time, in seconds. Of a time that there is twice, the first one is meant. */
    int offset(LocalDateTime time) {
        Optional<LocalDateTime> latest = Optional.empty();
        int offset = observances.getFirst().from();
        for (Observance observance : observances) {
            Optional<LocalDateTime> onset = observance.onset(time);
            if (onset.isPresent() && (latest.isEmpty() || onset.get().isAfter(latest.get()))) {
                latest = onset;
                offset = observance.to();
            }
        }
        return offset;
    }

    /** A known zone with the same offsets in the year of this time; else its offset at this time. */
    ZoneId name(LocalDateTime time, ItemBudget budget) {
        Optional<ZoneId> known = names.size() < MOST
                ? names.computeIfAbsent(time.getYear(), year -> find(year, budget))
                : names.getOrDefault(time.getYear(), Optional.empty());
        return known.orElseGet(() -> ZoneOffset.ofTotalSeconds(offset(time)));
    }

    private Optional<ZoneId> find(int year, ItemBudget budget) {
        Map<LocalDateTime, Integer> offsets = new HashMap<>();
        for (int month = 1; month <= 12; month++) {
            for (int day = 1; day <= 22; day += 7) {
                LocalDateTime noon = LocalDateTime.of(year, month, day, 12, 0);
                offsets.put(noon, offset(noon));
            }
        }
        budget.spend((long) offsets.size() * countOnsets());
        Predicate<ZoneId> isLike = zone -> offsets.entrySet().stream()
                .allMatch(noon -> zone.getRules().getOffset(noon.getKey()).getTotalSeconds() == noon.getValue());
        return candidates.stream().filter(isLike).findFirst().or(() -> ZoneNames.findAny(isLike));
    }
}
