package datapunk.lake.store.source;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.source.SourceApi;
import datapunk.lake.bus.store.source.SourceApi.Reminder;
import datapunk.lake.bus.store.source.SourceView.Supply;
import datapunk.lake.model.Feed;
import datapunk.lake.store.query.QuestionHandler;
import datapunk.lake.store.query.scan.LakeSnapshot;
import io.vertx.sqlclient.Row;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Answers the calls of {@link SourceApi} from one snapshot. */
public final class SourceReader {
    /** The days after which a silent device or connection has stopped, unless the user chooses otherwise. */
    private static final int AUTOMATIC_INTERVAL = 7;

    private final LakeSnapshot snapshot;
    private final LocalDate today;

    private SourceReader(LakeSnapshot snapshot, LocalDate today) {
        this.snapshot = snapshot;
        this.today = today;
    }

    /** Starts to answer from these snapshots. */
    public static void answer(Bus bus, QuestionHandler snapshots) {
        bus.answer(
                SourceApi.LIST,
                asked -> snapshots.read(asked.owner(), one -> new SourceReader(one, asked.today()).listSources()));
        bus.answer(
                SourceApi.LIST_REMINDERS,
                asked -> snapshots.read(asked.owner(), one -> new SourceReader(one, asked.today()).listReminders()));
    }

    private SourceApi.Sources listSources() {
        Map<String, RecordedDays> days = new HashMap<>();
        for (Row stream : snapshot.rows(SourceReader.class, "days", RecordedDays.EARLIEST, (int) today.toEpochDay())) {
            String source = SourceCatalogue.find(stream.getString("feed")).id();
            RecordedDays ofSource = days.computeIfAbsent(source, _ -> new RecordedDays());
            for (int day : stream.getArrayOfIntegers("days")) {
                ofSource.add(day);
            }
        }
        return new SourceApi.Sources(
                today,
                readSchedules().stream()
                        .map(source -> source.describe(days.getOrDefault(source.id(), new RecordedDays()), today))
                        .toList());
    }

    private SourceApi.Reminders listReminders() {
        return new SourceApi.Reminders(readSchedules().stream()
                .flatMap(source ->
                        source.findDueDay().map(due -> new Reminder(source.id(), source.name(), due)).stream())
                .toList());
    }

    private List<SourceSchedule> readSchedules() {
        Map<String, Row> suppliers = readBySource("suppliers");
        Map<String, Row> settings = readBySource("settings");
        Map<SourceCatalogue.Entry, List<Row>> feeds =
                snapshot.rows(SourceReader.class, "imports", (int) today.toEpochDay()).stream()
                        .collect(Collectors.groupingBy(row -> SourceCatalogue.find(row.getString("feed"))));
        List<SourceSchedule> schedules = new ArrayList<>();
        feeds.forEach((entry, rows) -> {
            Optional<LocalDate> imported = rows.stream()
                    .flatMap(row -> Optional.ofNullable(row.getLocalDate("imported")).stream())
                    .max(Comparator.naturalOrder());
            SourceSchedule standard = Optional.ofNullable(suppliers.get(entry.id()))
                    .map(supplier -> scheduleSupplier(entry, supplier))
                    .orElse(new SourceSchedule(
                            entry.id(), entry.name(), Supply.IMPORT, imported, entry.interval(), false));
            schedules.add(Optional.ofNullable(settings.get(entry.id()))
                    .map(setting -> applySetting(standard, setting))
                    .orElse(standard));
        });
        schedules.sort(Comparator.comparing(SourceSchedule::name, String.CASE_INSENSITIVE_ORDER)
                .thenComparing(SourceSchedule::id));
        return schedules;
    }

    private Map<String, Row> readBySource(String statement) {
        return snapshot.rows(SourceReader.class, statement).stream()
                .collect(Collectors.toMap(row -> row.getString("source"), Function.identity()));
    }

    private static SourceSchedule scheduleSupplier(SourceCatalogue.Entry entry, Row supplier) {
        boolean isDevice = Feed.isLive(entry.id());
        return new SourceSchedule(
                entry.id(),
                isDevice ? supplier.getString("name") : entry.name(),
                isDevice ? Supply.DEVICE : Supply.CONNECTION,
                Optional.ofNullable(supplier.getLocalDate("synced")),
                AUTOMATIC_INTERVAL,
                supplier.getBoolean("retired"));
    }

    private static SourceSchedule applySetting(SourceSchedule standard, Row setting) {
        return new SourceSchedule(
                standard.id(),
                standard.name(),
                standard.supply(),
                standard.refreshed(),
                Optional.ofNullable(setting.getInteger("days")).orElse(standard.interval()),
                Optional.ofNullable(setting.getBoolean("ended")).orElse(standard.ended()));
    }
}
