package datapunk.lake.store.write;

import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Ledger.Counts;
import datapunk.lake.bus.store.Observations;
import datapunk.lake.bus.store.StoreWriteApi.Append;
import datapunk.lake.bus.store.StoreWriteApi.CloseImport;
import datapunk.lake.bus.store.StoreWriteApi.FileEnd;
import datapunk.lake.bus.store.StoreWriteApi.FileState;
import datapunk.lake.bus.store.StoreWriteApi.OpenFile;
import datapunk.lake.bus.store.StoreWriteApi.OpenImport;
import datapunk.lake.bus.store.StoreWriteApi.ReaderVersion;
import datapunk.lake.bus.store.StoreWriteApi.Undo;
import datapunk.lake.bus.store.StoreWriteApi.UpdateIndex;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Locality;
import datapunk.lake.model.Observation;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.WriteConnections;
import datapunk.lake.store.schema.MigratedDatabase;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

/** An account of its own in a real database with the lake's schema, written to as {@code ingest} does. */
final class TestLake implements AutoCloseable {
    private static final AtomicInteger OWNERS = new AtomicInteger();
    static final String URL = MigratedDatabase.copy().url();

    /** Shared, because a new session must first load the catalogue and plan each statement. */
    private static final WriteConnections CONNECTIONS = Database.at(URL).writers(12);

    final Owner owner = new Owner(OWNERS.incrementAndGet());
    final WriteConnections writeConnections = CONNECTIONS;
    final StoreWriter writer = new StoreWriter(writeConnections, false);

    /** A file of a test. Files of the same name have the same bytes. */
    record TestFile(String name, List<Observation> observations) {
        UUID id() {
            return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
        }
    }

    UUID open(TestFile file) throws SQLException {
        UUID id = UUID.randomUUID();
        writer.open(new OpenImport(owner, id, false, List.of(), true));
        return id;
    }

    /** Imports a file in chunks of this many records. @return the new import's id */
    UUID load(TestFile file, int chunkSize) throws SQLException {
        UUID id = open(file);
        append(id, file, chunkSize, Long.MAX_VALUE);
        writer.close(new CloseImport(owner, id, Ledger.Status.DONE, Optional.empty()));
        writer.updateIndex(new UpdateIndex(owner, true));
        return id;
    }

    /** Appends from the checkpoint to a record at most, like a run that is killed there. */
    Counts append(UUID id, TestFile file, int chunkSize, long until) throws SQLException {
        FileState state = writer.open(
                new OpenFile(owner, id, 0, file.id(), file.name(), new ReaderVersion("test", 1, 1), -1, ""));
        Counts counts = Counts.ZERO;
        int n = file.observations().size();
        for (long from = state.checkpoint(); !state.alreadyStored() && from <= n && from < until; from += chunkSize) {
            long to = Math.min(n, from + chunkSize);
            counts = counts.plus(
                    writer.append(chunk(id, file, (int) from, (int) to)).counts());
            if (to == n) {
                break;
            }
        }
        return counts;
    }

    Append chunk(UUID id, TestFile file, int from, int to) {
        var observations = new Observations.Builder(16);
        Map<Long, Locality> localities = new HashMap<>();
        for (Observation o : file.observations().subList(from, to)) {
            observations.add(o);
            if (o instanceof Fix fix) {
                long cell = ZOrder.parent(ZOrder.codeOf(fix.lon(), fix.lat()), 16);
                localities.put(cell, new Locality("DE", "Germany", "", "", "Europe/Berlin", "Town " + cell % 7));
            }
        }
        Optional<FileEnd> end = to == file.observations().size()
                ? Optional.of(
                        new FileEnd(Ledger.Status.DONE, false, Optional.empty(), 1, Map.of("x", 1L), Map.of("fix", 1L)))
                : Optional.empty();
        return new Append(owner, id, file.id(), observations.build(), List.of(), from, to, localities, Map.of(), end);
    }

    long undo(UUID id) throws SQLException {
        return writer.undo(new Undo(owner, id)).removed();
    }

    /** Everything that must be equal when two lakes hold the same data, one line per table. */
    List<String> content() throws SQLException {
        List<String> lines = new ArrayList<>();
        for (String table : List.of(
                "block",
                "support",
                "cell_month",
                "pyramid",
                "item",
                "item_day",
                "series",
                "rollup",
                "photo",
                "photo_count",
                "photo_part",
                "device_day",
                "stay",
                "move",
                "outlier",
                "way",
                "timeline_pack",
                "place",
                "stated",
                "quarantine",
                "reading",
                "pending")) {
            lines.add(table + " "
                    + text("select count(*) || ' ' || coalesce(md5(string_agg(h, '' order by h)), '') from ("
                            + "select md5((to_jsonb(whole) - 'shard_key' - 'versions')::text) as h from " + table
                            + " whole where shard_key = "
                            + owner.shard() + ") x"));
        }
        return lines;
    }

    /** The only value of a query, as text. */
    String text(String query) throws SQLException {
        return writeConnections.transaction(c -> {
            try (var s = c.createStatement();
                    var rows = s.executeQuery(query)) {
                rows.next();
                return String.valueOf(rows.getString(1));
            }
        });
    }

    @Override
    public void close() {
        writer.close();
    }
}
