package datapunk.lake.store.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.ResultMemory;
import datapunk.lake.bus.store.EntryQuestions;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Item;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import datapunk.lake.store.query.entry.EntryDaysAnswer;
import io.vertx.core.json.JsonObject;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EntryDaysIT {
    private static final Owner OWNER = KnownLake.OWNER;
    private static final int COUNT = 4_000;
    private static final String WALL_CLOCK = "{\"floating\":true}";

    /** The following weeks have changes of the clock in Europe, at midnight in Brazil and across midnight in Newfoundland. */
    private static final long START = LocalDate.parse("2010-10-10").toEpochDay() * Fix.DAY;

    private static final Map<Item, Instant> STARTS = new LinkedHashMap<>();
    private static KnownLake lake;

    @BeforeAll
    static void fill() throws SQLException {
        var random = new Random(1);
        List<Item> versions = new ArrayList<>();
        for (int i = 0; i < COUNT; i++) {
            long start = START + (random.nextLong(35 * 96) * 900_000);
            Item item = createItem(i, 0, start);
            STARTS.put(item, Instant.ofEpochMilli(start));
            if (i % 9 == 0 && start < START + (10 * Fix.DAY)) {
                versions.add(createItem(i, 1, start));
            }
        }
        lake = new KnownLake();
        lake.load(OWNER, "first", List.of(), List.copyOf(STARTS.keySet()));
        lake.load(OWNER, "second", List.of(), versions);
    }

    private static Item createItem(int number, int version, long start) {
        return new Item(
                new UUID(0, number + 1),
                new UUID(version, number + 1),
                Feed.measured("test"),
                number % 50 == 0 ? ObservationKind.EVENT : ObservationKind.SEARCH,
                Span.at(start),
                Optional.empty(),
                new Texts("Version " + version, "", List.of(), List.of(), List.of()),
                number % 7 == 0 ? WALL_CLOCK : "{}",
                Optional.empty(),
                0);
    }

    @AfterAll
    static void close() {
        lake.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UTC",
                "Europe/London",
                "America/Sao_Paulo",
                "America/St_Johns",
                "Asia/Kathmandu",
                "Pacific/Kiritimati"
            })
    void countsEachItemOnItsLocalDate(String zone) {
        Map<String, Integer> expected = new TreeMap<>();
        STARTS.forEach((item, start) -> {
            ZoneId own = ZoneId.of(item.attributes().equals(WALL_CLOCK) ? "UTC" : zone);
            expected.merge(LocalDate.ofInstant(start, own).toString(), 1, Integer::sum);
        });
        assertEquals(
                expected,
                lake.json(new EntryQuestions.EntryDays(OWNER, zone)).getJsonArray("days").stream()
                        .map(JsonObject.class::cast)
                        .collect(Collectors.toMap(day -> day.getString("day"), day -> day.getInteger("count"))));
    }

    @Test
    void readsOnlyTheItemsAroundMidnight() {
        var question = new EntryQuestions.EntryDays(OWNER, "Europe/Amsterdam");
        long rows = new QuestionHandler(lake.pool, ResultMemory.withDefaults())
                .read(OWNER, snapshot -> RowsRead.count(snapshot, () -> EntryDaysAnswer.of(snapshot, question), "item"))
                .await();
        assertTrue(rows < COUNT / 4, rows + " rows were read.");
    }
}
