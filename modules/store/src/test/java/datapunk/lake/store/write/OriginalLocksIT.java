package datapunk.lake.store.write;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.StoreWriteApi.CloseImport;
import datapunk.lake.bus.store.StoreWriteApi.InputPath;
import datapunk.lake.bus.store.StoreWriteApi.OpenImport;
import datapunk.lake.bus.store.originals.OriginalsApi.ForgetOriginals;
import datapunk.lake.bus.store.originals.OriginalsApi.Originals;
import datapunk.lake.bus.store.originals.OriginalsApi.ReleasedOriginal;
import datapunk.lake.store.originals.OriginalRows;
import datapunk.lake.store.originals.Places;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two hosts with one store: an original is never deleted while it is stored or needed, and never left behind. */
@Tag("integrity")
class OriginalLocksIT {
    @AutoClose
    private final TestLake lake = new TestLake();

    @AutoClose
    private final StoreWriter writer = new StoreWriter(lake.writeConnections, false, new Places("first", true));

    private final OriginalRows first = writer.originals();
    private final OriginalRows second = new OriginalRows(lake.writeConnections, new Places("second", true));
    private final String key = lake.owner.shard() + "/" + "a".repeat(64);
    private final Originals held = new Originals(Set.of(key));

    private Optional<UUID> imported(boolean keep) throws SQLException {
        UUID id = UUID.randomUUID();
        writer.open(
                new OpenImport(lake.owner, id, false, List.of(new InputPath("s3://b/" + key, "a", true, 1, 0)), keep));
        writer.close(new CloseImport(lake.owner, id, Ledger.Status.DONE, Optional.empty()));
        return Optional.of(id);
    }

    private List<ReleasedOriginal> released(OriginalRows host) throws SQLException {
        return host.released().originals().stream()
                .filter(original -> original.key().equals(key))
                .toList();
    }

    private void pass(String interval) throws SQLException {
        try (var connection = lake.writeConnections.database().open();
                var statement = connection.prepareStatement(
                        "update original_lock set until = until - ?::interval where key = ?")) {
            statement.setString(1, interval);
            statement.setString(2, key);
            statement.execute();
            connection.commit();
        }
    }

    @Test
    void whatIsBeingUploadedAgainIsNotDeleted() throws SQLException {
        Optional<UUID> earlier = imported(false);
        first.hold(held);
        assertEquals(List.of(), released(second));
        imported(true);
        assertEquals(List.of(new ReleasedOriginal(lake.owner, earlier, key, true)), released(second));
    }

    @Test
    void whatIsBeingDeletedIsNotStoredAndAnotherHostTakesOverAfterACrash() throws SQLException {
        Optional<UUID> id = imported(false);
        var expected = List.of(new ReleasedOriginal(lake.owner, id, key, false));
        assertEquals(expected, released(second));
        assertEquals(
                "upload-busy",
                assertThrows(FaultException.class, () -> first.hold(held))
                        .fault()
                        .code());
        assertEquals(List.of(), released(first));
        pass("2 minutes");
        assertEquals(expected, released(first));
        first.forget(new ForgetOriginals(lake.owner, id, List.of(key)));
        pass("8 days");
        assertEquals(List.of(), released(second));
        first.hold(held);
    }

    @Test
    void anUploadWhoseImportNeverStartedIsReleasedAfterAWeek() throws SQLException {
        first.hold(held);
        first.endHold(held);
        pass("6 days");
        assertEquals(List.of(), released(second));
        pass("2 days");
        assertEquals(List.of(new ReleasedOriginal(lake.owner, Optional.empty(), key, false)), released(second));
        second.forget(new ForgetOriginals(lake.owner, Optional.empty(), List.of(key)));
        pass("8 days");
        assertEquals(List.of(), released(first));
    }
}
