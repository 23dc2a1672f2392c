package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.EntryQuestions;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.gallery.PhotoFilter;
import datapunk.lake.geo.WallClock;
import datapunk.lake.model.Fix;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.scan.GalleryScan;
import datapunk.lake.store.query.scan.LakeSnapshot;
import io.vertx.sqlclient.Row;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Answers on which days something was read, written, seen or done, and how much, the latest day first. */
public final class EntryDaysAnswer {
    private static final String[] MEDIA = {ObservationKind.MEDIA.code()};
    private static final String[] OTHERS = ObservationKind.ENTRIES.stream()
            .filter(kind -> kind != ObservationKind.MEDIA)
            .map(ObservationKind::code)
            .toArray(String[]::new);

    private EntryDaysAnswer() {}

    /** The days. A photo counts once; anything else counts for each source that has it. */
    public static Answer of(LakeSnapshot snapshot, EntryQuestions.EntryDays question) {
        ZoneId zone = ZoneId.of(question.zone());
        NavigableMap<LocalDate, Long> days = new TreeMap<>();
        for (Row row : snapshot.rows("entry_days", (Object) OTHERS)) {
            days.put(LocalDate.ofEpochDay(row.getInteger(0)), row.getLong(1));
        }
        if (!zone.normalized().equals(ZoneOffset.UTC)) {
            moveToLocalDays(snapshot, days, zone);
        }
        for (Row row : snapshot.rows("entry_background_quarters")) {
            days.merge(LocalDate.ofInstant(Instant.ofEpochSecond(row.getLong(0)), zone), -row.getLong(1), Long::sum);
        }
        days.values().removeIf(count -> count <= 0);
        boolean isDerived = GalleryScan.isCurrent(snapshot);
        if (isDerived) {
            for (Row row : new GalleryScan(snapshot, PhotoFilter.all(question.zone())).viewerDays()) {
                days.merge(LocalDate.ofEpochDay(row.getInteger(0)), row.getLong(1), Long::sum);
            }
        }
        for (Period period : isDerived ? List.<Period>of() : periodsOfPhotos(snapshot)) {
            var whereabouts = new Whereabouts(snapshot, period, zone);
            try (var budget = new EntryMemory()) {
                for (List<Told> photo : Things.photos(snapshot, period, whereabouts, budget)) {
                    Instant start =
                            Instant.ofEpochMilli(photo.getFirst().entry().start());
                    days.merge(LocalDate.ofInstant(start, zone), 1L, Long::sum);
                }
            }
        }
        return JsonAnswer.of(snapshot, out -> {
            out.writeArrayFieldStart("days");
            for (Map.Entry<LocalDate, Long> day : days.descendingMap().entrySet()) {
                out.writeStartObject();
                out.writeStringField("day", day.getKey().toString());
                out.writeNumberField("count", day.getValue());
                out.writeEndObject();
            }
            out.writeEndArray();
        });
    }

    /** Corrects the counts of UTC days by the items that have another date in a zone. */
    private static void moveToLocalDays(LakeSnapshot snapshot, Map<LocalDate, Long> days, ZoneId zone) {
        List<Period> parts = days.keySet().stream()
                .flatMap(day -> listPartsWithOtherDate(day, zone).stream())
                .toList();
        Long[] starts = parts.stream().map(part -> part.from() / 1000).toArray(Long[]::new);
        Long[] ends = parts.stream().map(part -> part.to() / 1000).toArray(Long[]::new);
        for (Row row : snapshot.rows("entry_day_parts", OTHERS, starts, ends)) {
            move(days, Instant.ofEpochSecond(row.getLong(0)), row.getLong(1), zone);
        }
        for (Row row : snapshot.rows("entry_changeable_starts", (Object) OTHERS)) {
            move(days, Instant.ofEpochSecond(row.getLong(0)), 1, zone);
        }
    }

    private static void move(Map<LocalDate, Long> days, Instant time, long count, ZoneId zone) {
        days.merge(LocalDate.ofInstant(time, ZoneOffset.UTC), -count, Long::sum);
        days.merge(LocalDate.ofInstant(time, zone), count, Long::sum);
    }

    /** Splits a UTC day at local midnight and at changes of the clock, so that each part has one local date. */
    private static List<Period> listPartsWithOtherDate(LocalDate day, ZoneId zone) {
        List<Period> parts = new ArrayList<>();
        long from = day.toEpochDay() * Fix.DAY;
        long end = from + Fix.DAY;
        while (from < end) {
            long to = Math.min(end, WallClock.findNextDateOrOffset(from, zone));
            if (!LocalDate.ofInstant(Instant.ofEpochMilli(from), zone).equals(day)) {
                parts.add(new Period(from, to));
            }
            from = to;
        }
        return parts;
    }

    /** Adjoining periods of about a page of items each, which cover all photos with a day to spare at both ends. */
    private static List<Period> periodsOfPhotos(LakeSnapshot snapshot) {
        List<Row> newestFirst =
                snapshot.rows("entry_days", (Object) MEDIA).stream().toList();
        List<Period> periods = new ArrayList<>();
        long to = newestFirst.isEmpty() ? 0 : (newestFirst.getFirst().getInteger(0) + 2) * Fix.DAY;
        long items = 0;
        for (int i = 0; i < newestFirst.size(); i++) {
            items += newestFirst.get(i).getLong(1);
            boolean isLast = i == newestFirst.size() - 1;
            if (items >= EntryMemory.PAGE || isLast) {
                long from = (newestFirst.get(i).getInteger(0) - (isLast ? 1 : 0)) * Fix.DAY;
                periods.add(new Period(from, to));
                to = from;
                items = 0;
            }
        }
        return periods;
    }
}
