package datapunk.lake.indexes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.indexes.Finding;
import datapunk.lake.bus.indexes.IndexInfo.Status;
import datapunk.lake.bus.indexes.IndexJob;
import datapunk.lake.bus.indexes.IndexJob.Action;
import datapunk.lake.bus.indexes.IndexJob.State;
import datapunk.lake.bus.indexes.IndexesApi;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.testkit.TimeLimit;
import io.vertx.core.Vertx;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A build blocks neither reads nor writes, runs once across processes, and can be interrupted. */
@TimeLimit(seconds = 120)
class OnlineIT {
    private static final String JOB =
            "from pg_stat_activity where datname = current_database()" + " and application_name like 'lake-index%'";

    private final IndexLake lake = IndexLake.shared();

    @AfterEach
    void removeFiller() {
        lake.removeFiller();
    }

    /** An open transaction that has written to {@code item}. A concurrent build waits for it. */
    private Connection writer() throws SQLException {
        Connection connection = lake.database.connect();
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            statement.execute(IndexLake.items(1));
        }
        return connection;
    }

    private IndexJob awaitPhase(IndexJob job, String phase) {
        return lake.await(
                job,
                latest -> latest.state() != State.RUNNING
                        || latest.progress()
                                .filter(at -> at.phase().startsWith(phase))
                                .isPresent());
    }

    @Test
    void anImportAndQueriesRunDuringARebuildWhichOtherProcessesSeeAndDoNotRepeat() throws Exception {
        Vertx other = Vertx.vertx();
        try (Connection writer = writer()) {
            IndexJob job = awaitPhase(lake.start(Action.REBUILD, "item_time"), "waiting for writers");
            UUID id = lake.load("b.eml", "From: bo@example.org\nDate: Sat, 2 May 2020 09:00:00 +0000\nSubject: b\n\n");
            assertEquals("1", lake.sql("select count(*) from item where title = 'b'"));
            assertEquals(Status.BUILDING, lake.index("item_time_ccnew").status());

            Bus bus = Bus.of(other);
            var module = new IndexesModule(other, bus, lake.database.url());
            module.start().await();
            var again = new IndexesApi.StartJob(Action.REBUILD, List.of("item_time"));
            FaultException busy = assertThrows(
                    FaultException.class, () -> bus.ask(IndexesApi.START, again).await());
            assertEquals("index-busy", busy.fault().code());
            assertEquals(
                    job.progress(),
                    bus.ask(IndexesApi.LIST, new IndexesApi.ListIndexes())
                            .await()
                            .running());
            assertEquals("item_time", job.progress().orElseThrow().index());
            module.stop().await();

            writer.commit();
            assertEquals(State.DONE, lake.awaitEnd(job).state());
            assertEquals(List.of(), lake.check("item_time"), "it has the rows that were written meanwhile");
            lake.ask(IngestApi.UNDO, new IngestApi.UndoImport(lake.owner, id));
        } finally {
            other.close().await();
        }
    }

    @Test
    void restoringAConstraintDoesNotMakeWritersQueueBehindALongReader() throws SQLException {
        lake.sql("alter table town_hue drop constraint town_hue_pkey");
        try (Connection reader = lake.database.connect();
                Statement statement = reader.createStatement()) {
            reader.setAutoCommit(false);
            statement.execute("lock table town_hue in access share mode");
            IndexJob job = lake.start(Action.REBUILD, "town_hue_pkey");
            lake.until(() -> lake.sql("select count(*) " + JOB + " and wait_event = 'PgSleep'"), "1"::equals);
            lake.sql("insert into town_hue values (999, 'DE', 'A', 1)", "delete from town_hue where shard_key = 999");
            reader.commit();
            assertEquals(State.DONE, lake.awaitEnd(job).state());
        }
        assertEquals(List.of(), lake.check("town_hue_pkey"));
    }

    @Test
    void aKilledRebuildLeavesTheOldIndexAndACopyThatTheNextOneRemoves() throws SQLException {
        try (var _ = writer()) {
            IndexJob job = awaitPhase(lake.start(Action.REBUILD, "item_geom"), "waiting for writers");
            lake.sql("select pg_terminate_backend(pid, 60000) " + JOB);
            assertEquals(State.FAILED, lake.awaitEnd(job).state());
        }
        assertEquals(List.of("LEFTOVER item_geom_ccnew"), lake.check("item_geom", "item_geom_ccnew"));
        assertEquals(
                List.of("item_geom_ccnew", "item_geom"),
                lake.run(Action.REBUILD, "item_geom").changes().stream()
                        .map(IndexJob.Resized::index)
                        .toList());
    }

    @Test
    void aCancelledBuildOfAMissingIndexCanBeCleanedUpAndRepeated() throws SQLException {
        lake.sql("drop index item_long");
        try (var _ = writer()) {
            IndexJob job = awaitPhase(lake.start(Action.REBUILD, "item_long"), "waiting for writers");
            lake.ask(IndexesApi.CANCEL, new IndexesApi.JobId(job.id()));
            assertEquals(State.CANCELLED, lake.awaitEnd(job).state());
        }
        List<Finding> findings =
                lake.run(Action.CHECK, "item_long_ccnew", "item_long").findings();
        assertEquals(List.of("LEFTOVER item_long_ccnew", "MISSING item_long"), IndexLake.names(findings));
        findings.forEach(lake::fix);
        assertEquals(
                "item_long", lake.sql("select string_agg(relname, ' ') from pg_class where relname ~ 'item_long'"));
    }
}
