package datapunk.lake.store.query;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.StoreApi.Correct;
import datapunk.lake.bus.store.StoreApi.TakeBack;
import datapunk.lake.bus.store.StoreWriteApi.CloseImport;
import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Owner;
import datapunk.lake.model.correction.Correction.PreferPayload;
import io.vertx.core.json.JsonArray;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two exports of one source state the same moment differently, and the newer one has one more. */
@Tag("integrity")
class ExportsIT {
    private static final Owner OWNER = new Owner(91);
    private static final int NONE = Fix.ScaledMeasurements.NONE;
    private static final Fix ACCURATE = fix(1, 4_000, NONE);
    private static final Fix COMPLETE = fix(1, 50_000, 12_000);
    private static final Fix LATER = fix(2, 9_000, NONE);

    private static KnownLake lake;
    private static long between;

    private static Fix fix(int minute, int accuracy, int altitude) {
        var measurements = new Fix.ScaledMeasurements(accuracy, NONE, altitude, NONE, NONE);
        return new Fix(
                Feed.measured("google.records"),
                Instant.parse("2020-05-06T10:00:00Z").toEpochMilli() + minute * 60_000L,
                124_921_000,
                556_867_000,
                0,
                measurements,
                2,
                7,
                ActivitySamples.NONE,
                null,
                0,
                minute);
    }

    @BeforeAll
    static void load() throws SQLException {
        lake = new KnownLake();
        load("first export", COMPLETE);
        between = lake.number("select (extract(epoch from clock_timestamp()) * 1000)::bigint + 1");
        load("second export", ACCURATE, LATER);
        lake.updateIndex(OWNER);
    }

    private static void load(String name, Fix... fixes) throws SQLException {
        UUID id = lake.load(OWNER, name, List.of(fixes));
        lake.writer.close(new CloseImport(OWNER, id, Ledger.Status.DONE, Optional.empty()));
    }

    @AfterAll
    static void close() {
        lake.close();
    }

    /** The accuracies of all points, metres. */
    private static List<Double> accuracies(Optional<Long> asOf) {
        JsonArray rows = lake.json(new Question.Points(
                        OWNER, Optional.empty(), Period.ALWAYS, Optional.empty(), 10, Optional.empty(), asOf))
                .getJsonArray("rows");
        return rows.stream().map(row -> ((JsonArray) row).getDouble(3)).toList();
    }

    private static void prefer(String payload) throws SQLException {
        lake.writer.correct(
                new Correct(OWNER, List.of(new PreferPayload("google.records", payload, OptionalLong.empty()))));
    }

    @Test
    void thePersonChoosesWhichStatementOfASourceIsShown() throws SQLException {
        assertEquals(List.of(50.0, 9.0), accuracies(Optional.empty()));
        prefer("most-accurate");
        assertEquals(List.of(4.0, 9.0), accuracies(Optional.empty()));
        assertEquals(List.of(4.0, 9.0), accuracies(Optional.of(Long.MAX_VALUE / 2)));
        prefer("most-complete");
        assertEquals(List.of(50.0, 9.0), accuracies(Optional.empty()));
        prefer("newest-export");
        assertEquals(List.of(4.0, 9.0), accuracies(Optional.empty()));
        assertEquals(List.of(50.0), accuracies(Optional.of(between)));
        prefer("most-complete");
        var own = new PreferPayload("google.records", "most-accurate", OptionalLong.of(COMPLETE.time()));
        UUID id = lake.writer.correct(new Correct(OWNER, List.of(own))).ids().getFirst();
        assertEquals(List.of(4.0, 9.0), accuracies(Optional.empty()));
        lake.writer.takeBack(new TakeBack(OWNER, id));
        assertEquals(List.of(50.0, 9.0), accuracies(Optional.empty()));
    }

    @Test
    void asOfADateThereIsOnlyWhatWasImportedByThen() {
        assertEquals(List.of(50.0), accuracies(Optional.of(between)));
        assertEquals(List.of(50.0, 9.0), accuracies(Optional.of(Long.MAX_VALUE / 2)));
        assertEquals(List.of(), accuracies(Optional.of(0L)));
    }
}
