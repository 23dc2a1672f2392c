package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.EntryQuestions;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.gallery.PhotoFilter;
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
        if (zone.normalized().equals(ZoneOffset.UTC)) {
            for (Row row : snapshot.rows("entry_days", (Object) OTHERS)) {
                days.put(LocalDate.ofEpochDay(row.getInteger(0)), row.getLong(1));
            }
        } else {
            for (Row row : snapshot.rows("entry_quarters", (Object) OTHERS)) {
                Instant start = Instant.ofEpochSecond(row.getLong(0));
                days.merge(
                        LocalDate.ofInstant(start, row.getBoolean(1) ? ZoneOffset.UTC : zone),
                        row.getLong(2),
                        Long::sum);
            }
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
