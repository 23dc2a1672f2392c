package datapunk.lake.store.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.audit.AuditAction;
import datapunk.lake.bus.store.audit.AuditApi;
import datapunk.lake.bus.store.audit.AuditApi.AuditEntry;
import datapunk.lake.bus.store.audit.AuditEvent;
import datapunk.lake.bus.store.audit.AuditEvent.Actor;
import datapunk.lake.bus.store.audit.AuditEvent.Origin;
import datapunk.lake.model.Owner;
import datapunk.lake.store.account.Accounts;
import datapunk.lake.store.query.KnownLake;
import io.vertx.core.Future;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integrity")
class AuditLogIT {
    private static KnownLake lake;
    private static Bus bus;

    @BeforeAll
    static void start() throws SQLException {
        lake = new KnownLake();
        bus = Bus.of(lake.vertx);
        lake.vertx
                .deployVerticle(_ -> {
                    new AuditLog(lake.vertx, lake.pool).answer(bus);
                    return Future.succeededFuture();
                })
                .await();
    }

    @AfterAll
    static void close() {
        lake.close();
    }

    private static Owner addAccount(String name) {
        return new Accounts(lake.pool, lake.writes)
                .create(new StoreApi.CreateAccount(name, name))
                .await()
                .owner();
    }

    private static void record(Owner owner, AuditAction action, String address, String subject) {
        var origin = new Origin(Actor.MEMBER, address, "curl");
        bus.ask(AuditApi.RECORD, new AuditEvent(owner, action, origin, subject, Optional.empty()))
                .await();
    }

    private static List<AuditEntry> list(Owner owner) {
        return bus.ask(AuditApi.LIST, new AuditApi.ListEntries(owner, Optional.empty(), Optional.empty(), 10_000))
                .await()
                .entries();
    }

    private static List<String> listSubjects(Owner owner) {
        return list(owner).stream().map(entry -> entry.event().subject()).toList();
    }

    private static void execute(String sql) {
        lake.pool.query(sql).execute().await();
    }

    private static long countRows(Owner owner) {
        return lake.pool
                .query("select from audit_entry where shard_key = " + owner.shard())
                .execute()
                .await()
                .size();
    }

    private static void awaitUntil(BooleanSupplier condition) {
        assertTimeoutPreemptively(Duration.ofSeconds(KnownLake.GUARD_SECONDS), () -> {
            while (!condition.getAsBoolean()) {
                lake.vertx.timer(20).await();
            }
        });
    }

    @Test
    void aFloodOfFailuresIsCountedInFewEntries() {
        Owner anna = addAccount("anna");
        for (int i = 0; i < 1_000; i++) {
            record(anna, AuditAction.SIGN_IN_FAILED, "2001:db8::" + Math.min(i, 300), "password");
        }
        awaitUntil(() -> list(anna).stream().mapToInt(AuditEntry::count).sum() == 1_000);
        List<AuditEntry> entries = list(anna);
        assertTrue(entries.size() <= 302, entries::toString);

        record(anna, AuditAction.SIGN_IN_FAILED, "2001:db8::0", "password");
        assertEquals(entries.size(), list(anna).size());
        assertEquals(2, list(anna).getLast().count());
    }

    @Test
    void anActionPushesOutOnlyItsOwnOldestEntries() {
        Owner ben = addAccount("ben");
        record(ben, AuditAction.API_KEY_CREATED, "", "first");
        for (int i = 0; i < AuditTable.KEPT_PER_ACTION + 3; i++) {
            record(ben, AuditAction.API_KEY_REVOKED, "", "key " + i);
        }
        awaitUntil(() -> listSubjects(ben).contains("key " + (AuditTable.KEPT_PER_ACTION + 2)));
        List<String> subjects = listSubjects(ben);
        assertEquals(AuditTable.KEPT_PER_ACTION + 1, subjects.size());
        assertEquals(List.of("key 3", "first"), subjects.subList(subjects.size() - 2, subjects.size()));
    }

    @Test
    void entriesFollowAClockThatWasSetBackAndStayInOrder() {
        Instant right = Instant.parse("2026-05-01T12:00:00Z");
        Instant wrong = right.plus(Duration.ofDays(30));
        var queue = new AuditQueue(List.of(wrong, right, right).iterator()::next);
        for (int i = 0; i < 3; i++) {
            queue.add(new AuditEvent(Owner.ADMINISTRATOR, AuditAction.SIGN_IN, Origin.COMMAND_LINE));
        }
        assertEquals(
                List.of(wrong, right, right.plusNanos(1_000)),
                queue.takeAll().stream().map(entry -> entry.position().time()).toList());
    }

    @Test
    void aFailureIsNotCountedInAnEntryFromTheFuture() {
        Owner zoe = addAccount("zoe");
        record(zoe, AuditAction.SIGN_IN_FAILED, "192.0.2.1", "password");
        assertEquals(1, list(zoe).size());
        execute("update audit_entry set at = at + interval '30 days' where shard_key = " + zoe.shard());
        record(zoe, AuditAction.SIGN_IN_FAILED, "192.0.2.1", "password");
        assertEquals(List.of(1, 1), list(zoe).stream().map(AuditEntry::count).toList());
    }

    @Test
    void anOldEntryIsHiddenAndGoesWithTheNextWrite() {
        Owner carla = addAccount("carla");
        record(carla, AuditAction.SIGN_IN, "", "old");
        assertEquals(List.of("old"), listSubjects(carla));
        execute("update audit_entry set at = at - interval '366 days' where shard_key = " + carla.shard());
        assertEquals(List.of(), list(carla));

        record(carla, AuditAction.API_KEY_CREATED, "", "a\0\033" + "\uD83D\uDE00".repeat(200));
        assertEquals(List.of("a  " + "\uD83D\uDE00".repeat(97)), listSubjects(carla));
        assertEquals(1, countRows(carla));
    }

    @Test
    void theEntriesOfAFencedAccountWaitWithoutHoldingUpOthers() {
        Owner dan = addAccount("dan");
        Owner eva = addAccount("eva");
        execute("update account set fence = 'leaving' where shard_key = " + dan.shard());
        record(dan, AuditAction.ACCOUNT_EXPORTED, "", "fenced");
        record(eva, AuditAction.ACCOUNT_EXPORTED, "", "free");
        assertEquals(List.of("free"), listSubjects(eva));
        assertEquals(List.of(), list(dan));

        execute("set local lake.fence = off; update account set fence = null where shard_key = " + dan.shard());
        awaitUntil(() -> countRows(dan) == 1);
    }

    @Test
    void anEntryThatTheDatabaseRefusesIsWrittenLater() {
        Owner finn = addAccount("finn");
        execute("alter table audit_entry add constraint refused check (subject <> 'refused')");
        record(finn, AuditAction.ACCOUNT_EXPORTED, "", "refused");
        assertEquals(List.of(), list(finn));

        execute("alter table audit_entry drop constraint refused");
        awaitUntil(() -> countRows(finn) == 1);
    }

    @Test
    void theQueueIsBoundedForEachAccountAndForFailures() {
        var queue = new AuditQueue(InstantSource.system());
        var export = new AuditEvent(new Owner(2), AuditAction.ACCOUNT_EXPORTED, Origin.COMMAND_LINE);
        for (int i = 0; i < 2_000; i++) {
            var origin = new Origin(Actor.UNKNOWN, "2001:db8::" + i, "");
            assertTrue(queue.add(new AuditEvent(new Owner(2), AuditAction.SIGN_IN_FAILED, origin)));
        }
        assertEquals(
                AuditQueue.MAX_PER_ACCOUNT,
                IntStream.range(0, 2_000).filter(_ -> queue.add(export)).count());
        assertTrue(queue.add(export.forAdministrator()));
        assertEquals(
                AuditQueue.MAX_PER_ACCOUNT + AuditQueue.MAX_FAILURES + 2,
                queue.takeAll().size());
    }
}
