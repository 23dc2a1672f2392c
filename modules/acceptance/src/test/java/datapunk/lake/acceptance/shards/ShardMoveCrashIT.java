package datapunk.lake.acceptance.shards;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.shards.ShardProcesses.Sender;
import datapunk.lake.acceptance.support.DatabaseContent;
import datapunk.lake.acceptance.support.RestorableMember;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Kills the coordinator, the source or the target of a move after each step, while the account's phone keeps sending. */
@Tag("slow")
@Tag("integrity")
class ShardMoveCrashIT {
    private static final int GATE = 715_555;
    private static final List<Sender> MOVED = new ArrayList<>();

    @TempDir
    static Path folder;

    private static ShardProcesses lakes;

    @BeforeAll
    static void start() {
        lakes = new ShardProcesses(folder, "main", "source", "target");
        lakes.join("source");
        lakes.join("target");
        json(
                200,
                lakes.administer(
                        "main",
                        "PUT",
                        "/api/shards/strategy",
                        "{'kind':'range','ranges':[{'shard':'source','from':1}]}"));
        for (String name : List.of("main", "source", "target")) {
            lakes.database(name)
                    .execute("create function wait_at_gate() returns trigger language plpgsql as"
                            + " 'begin perform pg_advisory_xact_lock_shared(" + GATE + "); return new; end'");
        }
    }

    @AfterAll
    static void theSourceKeepsNothing() throws SQLException {
        try (ShardProcesses all = lakes) {
            MOVED.forEach(sender -> all.awaitStep(sender, "done"));
            Map<String, String> rest = RestorableMember.checksums(all.database("source"), "shard_key > 1");
            rest.values().removeIf(table -> table.startsWith("0 rows"));
            assertEquals(Set.of("account"), rest.keySet());
            assertEquals("0", all.database("source").queryText("select count(name) from account where shard_key > 1"));
        }
    }

    /** Each moment is a change of a row that is held back: the lake, the table, and a condition on the new row. */
    static Stream<Arguments> moments() {
        return Stream.of(
                        List.of("main", "shard_move", "new.step = 'originals'"),
                        List.of("main", "shard_move", "new.step = 'fence'"),
                        List.of("main", "shard_move", "new.step = 'rows'"),
                        List.of("target", "account", "new.fence = 'arriving'"),
                        List.of("main", "shard_move", "new.step = 'switch'"),
                        List.of("source", "account", "new.fence = 'left'"),
                        List.of("target", "account", "new.fence is null"),
                        List.of("main", "shard_move", "new.step = 'cleanup'"),
                        List.of("source", "account", "new.fence = 'gone'"))
                .flatMap(moment -> Stream.of("main", "source", "target")
                        .map(victim -> Arguments.of(victim, moment.get(0), moment.get(1), moment.get(2))));
    }

    @ParameterizedTest(name = "{0} is killed before {3} on {1}")
    @MethodSource("moments")
    void aKillLeavesOneHomeWithEveryAcknowledgedPoint(String victim, String held, String table, String change)
            throws SQLException {
        Sender sender = lakes.addSender("Member " + (MOVED.size() + 1));
        MOVED.add(sender);
        var running = new AtomicBoolean(true);
        var acknowledged = new AtomicInteger();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var sending = CompletableFuture.runAsync(() -> send(sender, running, acknowledged), threads);
            try {
                Await.until("points arrive", () -> acknowledged.get() > 3 || sending.isDone());
                killDuringMove(sender, victim, lakes.database(held), table, change);
                lakes.start(victim);
                lakes.awaitStep(sender, "cleanup", "done");
                int before = acknowledged.get();
                Await.until("points arrive again", () -> acknowledged.get() > before + 3 || sending.isDone());
            } finally {
                running.set(false);
            }
            sending.join();
        }

        assertEquals("none", lakes.readFence("target", sender));
        assertEquals(
                "target",
                lakes.database("main").queryText("select shard from shard_account where account = " + sender.id()));
        String stored = "select count(*) || ' ' || count(distinct fix) from fix where shard_key = " + sender.id();
        Await.until(
                "exactly the acknowledged points are stored",
                () -> lakes.database("target").queryText(stored).equals(acknowledged + " " + acknowledged));
    }

    @Test
    void theSourceLiftsTheFenceOfACoordinatorThatStaysDown() throws SQLException {
        Sender sender = lakes.addSender("Anna");
        MOVED.add(sender);
        killDuringMove(sender, "main", lakes.database("main"), "shard_move", "new.step = 'switch'");
        assertEquals(503, lakes.report("source", sender, lakes.nextTime()));

        Await.until("the account is writable", () -> lakes.report("source", sender, lakes.nextTime()) == 200);
        lakes.start("main");

        lakes.awaitStep(sender, "cleanup", "done");
        String stored = "select count(*) from fix where shard_key = " + sender.id();
        Await.until("the point has moved too", () -> DatabaseContent.number(lakes.database("target"), stored) == 1);
    }

    /** Sends to the old address like an app, which would drop a point or give up at any status other than these. */
    private static void send(Sender sender, AtomicBoolean running, AtomicInteger acknowledged) {
        while (running.get()) {
            int time = lakes.nextTime();
            Await.until("the point is stored", () -> {
                int status = lakes.report("source", sender, time);
                assertTrue(Set.of(0, 200, 503).contains(status), "status " + status);
                String target = lakes.readFence("target", sender);
                String source = lakes.readFence("source", sender);
                assertFalse(target.equals("none") && Set.of("none", "leaving").contains(source), "two homes");
                assertFalse(
                        source.equals("gone")
                                && !lakes.readFence("target", sender).equals("none"),
                        "no home");
                return status == 200;
            });
            acknowledged.incrementAndGet();
        }
    }

    private static void killDuringMove(Sender sender, String victim, TestDatabase held, String table, String change)
            throws SQLException {
        String account = (table.equals("account") ? "new.shard_key = " : "new.account = ") + sender.id();
        held.execute(
                "create or replace trigger gate before update on %s for each row when (%s and %s) execute function wait_at_gate()"
                        .formatted(table, account, change));
        String waiting = " from pg_locks join pg_database d on d.oid = database"
                + " where datname = current_database() and locktype = 'advisory' and not granted and objid = " + GATE;
        try (Connection gate = held.connect();
                var statement = gate.createStatement()) {
            statement.execute("select pg_advisory_lock(" + GATE + ")");
            lakes.queueMove(sender, "target");
            Await.until("the move is held", () -> DatabaseContent.number(held, "select count(*)" + waiting) > 0);
            lakes.kill(victim);
            if (held.equals(lakes.database(victim))) { // PostgreSQL would notice the kill only after the wait
                held.execute("select pg_terminate_backend(pid, " + Await.GUARD.toMillis() + ")" + waiting);
            }
        }
    }
}
