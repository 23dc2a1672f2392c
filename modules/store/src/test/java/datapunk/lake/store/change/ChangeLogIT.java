package datapunk.lake.store.change;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.TimelineScope;
import datapunk.lake.model.Owner;
import datapunk.lake.store.query.KnownLake;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integrity")
class ChangeLogIT {
    @Test
    void aChangeOfAnotherVersionLeavesAloneOnlyTheKnownPartsThatItNames() throws SQLException {
        try (var lake = new KnownLake()) {
            KnownLake.await(lake.pool.query("""
                    insert into generation (shard_key, gen) values (77, 2);
                    insert into change (shard_key, gen, everything, days, cells, unchanged)
                    values (77, 1, false, '{5}', '{}', null), (77, 2, false, '{5}', '{}', '{ROUTES,FUTURE}')
                    """).execute());

            ChangeLog.Page page = KnownLake.await(new ChangeLog(lake.pool).since(Map.of(new Owner(77), 0L)));

            assertEquals(
                    List.of(Set.of(), Set.of(TimelineScope.Part.ROUTES)),
                    page.owners().getFirst().changes().stream()
                            .map(Change::unchanged)
                            .toList());
        }
    }
}
