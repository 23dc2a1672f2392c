package datapunk.lake.store.query;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.StoreWriteApi.CloseImport;
import datapunk.lake.bus.store.StoreWriteApi.Undo;
import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Item;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integrity")
class DevicesIT {
    private static final int NONE = Fix.ScaledMeasurements.NONE;

    private static Fix fixOfThePhone() {
        return new Fix(
                Feed.measured("test.one"),
                1_600_000_000_000L,
                134_000_000,
                525_000_000,
                0,
                new Fix.ScaledMeasurements(NONE, NONE, NONE, NONE, NONE),
                0,
                255,
                ActivitySamples.NONE,
                null,
                0,
                0);
    }

    private static Item settings(int payload, String modified, String name) {
        return new Item(
                new UUID(0, 1),
                new UUID(0, payload),
                Feed.measured("test.settings"),
                ObservationKind.DEVICE_STATE,
                Span.TIMELESS,
                Optional.empty(),
                Texts.NONE,
                "{\"deviceTag\":\"phone\",\"devicePrettyName\":\"" + name + "\",\"modifiedTime\":\"" + modified + "\"}",
                Optional.empty(),
                0);
    }

    @Test
    void aDeviceHasTheNameOfItsLatestSettingsAndDisappearsWithItsLastFix() throws SQLException {
        var owner = new Owner(7);
        try (var lake = new KnownLake()) {
            UUID fixes = lake.load(owner, "fixes", List.of(fixOfThePhone()), List.of());
            assertEquals("phone", label(lake, owner));
            lake.load(
                    owner,
                    "settings",
                    List.of(),
                    List.of(settings(1, "2024-01-01T00:00:00Z", "New"), settings(2, "2023-01-01T00:00:00Z", "Old")));
            assertEquals("New", label(lake, owner));
            lake.writer.close(new CloseImport(owner, fixes, Ledger.Status.DONE, Optional.empty()));
            lake.writer.undo(new Undo(owner, fixes));
            assertEquals(
                    "{\"devices\":[]}", lake.json(new Question.Devices(owner)).encode());
        }
    }

    private static String label(KnownLake lake, Owner owner) {
        return lake.json(new Question.Devices(owner))
                .getJsonArray("devices")
                .getJsonObject(0)
                .getString("label");
    }
}
