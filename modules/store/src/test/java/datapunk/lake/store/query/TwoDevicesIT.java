package datapunk.lake.store.query;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.LifePart;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.StoreWriteApi.CloseImport;
import datapunk.lake.bus.store.StoreWriteApi.Undo;
import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Owner;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A working week with a phone, and a Saturday on which a watch went running without it. */
class TwoDevicesIT {
    private static final Owner OWNER = new Owner(78);
    private static final long MONDAY = Instant.parse("2019-05-06T00:00:00Z").toEpochMilli();
    private static final int HOME = 124_921_000;
    private static final int WORK = 125_900_000;
    private static final int LAT = 556_867_000;
    private static final long RUN = MONDAY + 5 * Fix.DAY + 9 * 3_600_000;
    private static final int RUN_FIXES = 600;

    private static Fix fix(String feed, long device, long time, int lon, int lat) {
        int none = Fix.ScaledMeasurements.NONE;
        var accuracy = new Fix.ScaledMeasurements(10_000, none, none, none, none);
        return new Fix(
                Feed.measured(feed), time, lon, lat, 0, accuracy, 2, device, ActivitySamples.NONE, null, 0, time);
    }

    private static List<Fix> phone() {
        List<Fix> fixes = new ArrayList<>();
        for (int minute = 0; minute < 6 * 1440; minute += 5) {
            int ofDay = minute % 1440;
            int lon = minute < 5 * 1440 && ofDay > 500 && ofDay < 1000 ? WORK : HOME;
            fixes.add(fix("google.records", 255, MONDAY + minute * 60_000L, lon + minute % 700, LAT));
        }
        return fixes;
    }

    /** Four kilometres to the north and back, with a fix every five seconds. */
    private static List<Fix> watch() {
        List<Fix> fixes = new ArrayList<>();
        for (int i = 0; i < RUN_FIXES; i++) {
            int north = 1200 * Math.min(i, RUN_FIXES - i);
            fixes.add(fix("tcx", Fix.NO_DEVICE, RUN + i * 5000L, HOME, LAT + north));
        }
        return fixes;
    }

    /** Who recorded Saturday's stays and moves, in order of time. */
    private static List<String> saturday(KnownLake lake, LifePart part) {
        Period day = new Period(MONDAY + 5 * Fix.DAY + Fix.DAY / 4, MONDAY + 6 * Fix.DAY - Fix.DAY / 4);
        JsonArray found = lake.json(new Question.Life(OWNER, part, day, 100, Optional.empty()))
                .getJsonArray(part.code());
        return found.stream()
                .map(JsonObject.class::cast)
                .map(told -> told.getJsonObject("recorded_by").getString("source") + " "
                        + told.getJsonObject("recorded_by").getString("device") + " " + told.getJsonArray("sources"))
                .toList();
    }

    @Test
    void theWatchTellsTheRunAndThePhoneTheRest() throws SQLException {
        String byPhone = "google.records 00000000000000ff [\"google.records\"]";
        try (var lake = new KnownLake()) {
            lake.load(OWNER, "a phone", phone());
            UUID run = lake.load(OWNER, "a watch", watch());
            lake.updateIndex(OWNER);
            assertEquals(List.of("tcx 0000000000000000 [\"tcx\"]"), saturday(lake, LifePart.MOVES));
            assertEquals(List.of(byPhone, byPhone), saturday(lake, LifePart.STAYS));

            lake.writer.close(new CloseImport(OWNER, run, Ledger.Status.DONE, Optional.empty()));
            lake.writer.undo(new Undo(OWNER, run));
            lake.updateIndex(OWNER);
            assertEquals(List.of(), saturday(lake, LifePart.MOVES));
            assertEquals(List.of(byPhone), saturday(lake, LifePart.STAYS));
        }
    }
}
