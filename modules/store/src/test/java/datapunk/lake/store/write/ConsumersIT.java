package datapunk.lake.store.write;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.model.ObservationKind;
import datapunk.lake.store.consumer.ChangeConsumer;
import datapunk.lake.store.consumer.Consumers;
import datapunk.lake.store.consumer.DayConsumer;
import datapunk.lake.store.consumer.MapConsumer;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.store.day.Locks;
import datapunk.lake.store.day.Stream;
import datapunk.lake.store.rollup.RollupConsumer;
import datapunk.lake.store.write.TestLake.TestFile;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is derived follows what is committed, and nobody suffers when it does not. */
@Tag("integrity")
class ConsumersIT {
    private final TestFile file = new TestFile("a file", SeededObservations.of(new Random(4), 400));

    /** Remembers the days that it was given, and fails as long as it is told to. */
    private static final class RecordingConsumer extends DayConsumer {
        private final Map<String, Integer> days = new TreeMap<>();
        private boolean broken;

        RecordingConsumer(String name, int version) {
            super(name, version, List.of(ObservationKind.FIX, ObservationKind.HEART_RATE), 3);
        }

        @Override
        protected void derive(Connection connection, int shard, Map<Stream, List<Integer>> changed) {
            if (broken) {
                throw new IllegalStateException("broken on purpose");
            }
            changed.forEach(
                    (stream, list) -> list.forEach(day -> days.merge(stream.id() + " " + day, 1, Integer::sum)));
        }
    }

    @Test
    void aConsumerSeesEachChangedDayOnceAndOnlyWhatChangedLater() throws SQLException {
        try (var lake = new TestLake()) {
            var consumer = new RecordingConsumer("recorder", 1);
            var consumers = new Consumers(lake.writeConnections, (c, o, shown) -> Optional.empty(), List.of(consumer));
            String days =
                    "select count(*) from day_change d join stream s on s.shard_key = d.shard_key and s.id = d.stream"
                            + " where s.kind in ('fix', 'heart_rate') and d.shard_key = " + lake.owner.shard();
            lake.load(file, 100);
            consumers.catchUp(lake.owner, true);
            assertEquals(lake.text(days), String.valueOf(consumer.days.size()));
            assertTrue(consumer.days.values().stream().allMatch(n -> n == 1));

            consumers.catchUp(lake.owner, true);
            assertTrue(consumer.days.values().stream().allMatch(n -> n == 1), "nothing changed since");

            String last = lake.text("select max(gen) from day_change");
            lake.load(new TestFile("another file", SeededObservations.of(new Random(5), 20)), 100);
            consumers.catchUp(lake.owner, true);
            String later = lake.text(days + " and d.gen > " + last);
            assertNotEquals("0", later);
            assertEquals(
                    later,
                    String.valueOf(
                            consumer.days.values().stream().filter(n -> n == 2).count()));
        }
    }

    @Test
    void aNewVersionOfAConsumerDerivesEverythingAgain() throws SQLException {
        try (var lake = new TestLake()) {
            lake.load(file, 100);
            var old = new RecordingConsumer("recorder", 1);
            new Consumers(lake.writeConnections, (c, o, shown) -> Optional.empty(), List.of(old))
                    .catchUp(lake.owner, true);
            var updated = new RecordingConsumer("recorder", 2);
            new Consumers(lake.writeConnections, (c, o, shown) -> Optional.empty(), List.of(updated))
                    .catchUp(lake.owner, true);
            assertEquals(old.days, updated.days);
        }
    }

    @Test
    void aFailingConsumerHindersNobodyAndCatchesUpWhenItWorksAgain() throws SQLException {
        try (var lake = new TestLake()) {
            lake.load(file, 100);
            var broken = new RecordingConsumer("broken", 1);
            var healthy = new RecordingConsumer("healthy", 1);
            broken.broken = true;
            var consumers =
                    new Consumers(lake.writeConnections, (c, o, shown) -> Optional.empty(), List.of(broken, healthy));
            consumers.catchUp(lake.owner, true);
            assertTrue(broken.days.isEmpty());
            assertNotEquals(Map.of(), healthy.days);
            String failures = "select failures || ' ' || (retry > now()) from consumer where name = 'broken'";
            assertEquals("1 true", lake.text(failures));

            broken.broken = false;
            consumers.catchUp(lake.owner, true);
            assertEquals(healthy.days, broken.days);
            assertEquals("0", lake.text("select failures from consumer where name = 'broken'"));
        }
    }

    @Test
    void aRestartThatHasWaitedForARunningConsumerSucceedsWithOnePooledConnection() throws Exception {
        try (var lake = new TestLake();
                var pool = lake.writeConnections.database().writers(1);
                Connection running = lake.writeConnections.open();
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            lake.load(file, 100);
            int shard = lake.owner.shard();
            for (ChangeConsumer consumer : List.of(new MapConsumer(pool), new RollupConsumer())) {
                var consumers = new Consumers(pool, (c, o, shown) -> Optional.empty(), List.of(consumer));
                consumers.restart(shard);
                Locks.consumer(running, shard, consumer.name());
                consumer.advance(running, shard, new ChangeBuilder());
                var restart = threads.submit(() -> {
                    consumers.restart(shard);
                    return shard;
                });
                String waiting = "select count(*) from pg_locks l join pg_database d on d.oid = l.database"
                        + " where not granted and locktype = 'advisory' and datname = current_database()";
                while (lake.text(waiting).equals("0") && !restart.isDone()) {
                    Thread.onSpinWait();
                }
                running.commit();
                assertEquals(shard, restart.get());
            }
        }
    }

    @Test
    void whatIsRebuiltIsAsBefore() throws SQLException {
        try (var lake = new TestLake()) {
            lake.load(file, 100);
            List<String> before = new ArrayList<>(lake.content());
            var consumers = new Consumers(
                    lake.writeConnections,
                    (c, o, shown) -> Optional.empty(),
                    List.of(new MapConsumer(lake.writeConnections), new RollupConsumer()));
            lake.text(
                    "with a as (update pyramid set cells = '\\x00' returning 1), b as (update rollup set n = '{7}' returning 1)"
                            + " select count(*) from a, b");
            assertNotEquals(before, lake.content());
            consumers.restart(lake.owner.shard());
            consumers.catchUp(lake.owner, true);
            assertEquals(before, lake.content());
        }
    }
}
