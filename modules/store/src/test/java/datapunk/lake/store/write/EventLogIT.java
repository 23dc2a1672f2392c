package datapunk.lake.store.write;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.Area;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.FolderStoreApi;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.StoreWriteApi.CloseImport;
import datapunk.lake.bus.store.StoreWriteApi.RemoveKinds;
import datapunk.lake.bus.store.live.Event;
import datapunk.lake.bus.store.live.Event.DaysChanged;
import datapunk.lake.bus.store.live.Event.ImportEnded;
import datapunk.lake.bus.store.live.Event.Located;
import datapunk.lake.bus.store.live.EventApi;
import datapunk.lake.bus.store.live.EventApi.Events;
import datapunk.lake.bus.store.live.EventApi.ReadEvents;
import datapunk.lake.bus.store.live.EventFilter;
import datapunk.lake.bus.store.live.Webhook;
import datapunk.lake.bus.store.live.WebhookApi;
import datapunk.lake.bus.store.live.WebhookApi.AdvanceWebhook;
import datapunk.lake.bus.store.live.WebhookApi.ClaimWebhooks;
import datapunk.lake.bus.store.live.WebhookApi.WebhookId;
import datapunk.lake.bus.store.live.WebhookApi.WebhookStatus;
import datapunk.lake.model.Locality;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.live.Position;
import datapunk.lake.pg.Database;
import datapunk.lake.store.StoreConfig;
import datapunk.lake.store.StoreModule;
import datapunk.lake.store.change.EventWriter;
import datapunk.lake.store.change.TransactionChange;
import datapunk.lake.store.query.KnownLake;
import datapunk.lake.store.schema.RestoredSchema;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.store.write.TestLake.TestFile;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.URI;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The event log in a real database. The store that reads it learns of no commit, as if another process made them. */
@Tag("integrity")
class EventLogIT {
    private static final LocalDate MONDAY = LocalDate.of(2024, 3, 4);
    private static final long NOON = Instant.parse("2024-03-04T12:00:00Z").toEpochMilli();
    private static final Vertx VERTX = Vertx.vertx();
    private static final Bus BUS = Bus.of(VERTX);

    private final TestLake lake = new TestLake();

    @BeforeAll
    static void start() throws Exception {
        got(new StoreModule(VERTX, BUS, new StoreConfig(TestLake.URL, 2, false, StoreConfig.LocalFiles.NONE)).start());
    }

    @AfterAll
    static void stop() throws Exception {
        got(VERTX.close());
    }

    @AfterEach
    void close() {
        lake.close();
    }

    private static <T> T got(Future<T> future) throws TimeoutException {
        return future.await(KnownLake.GUARD_SECONDS, TimeUnit.SECONDS);
    }

    private static Position position(long second) {
        return new Position(
                NOON + second * 1000, -179.1234567, 52.7654321, 12.345, 10234.567, 1.25, Double.NaN, Locality.UNKNOWN);
    }

    private Optional<Change> commit(Consumer<EventWriter> work) throws SQLException {
        return lake.writeConnections.transaction(c -> {
            var change = new TransactionChange(c, lake.owner, false);
            work.accept(change.events());
            return change.log();
        });
    }

    private Optional<Change> locate(int from, int to) throws SQLException {
        return commit(
                log -> IntStream.range(from, to).forEach(n -> log.located("annas-phone", MONDAY, position(n), 80)));
    }

    private Events page(long after) throws Exception {
        return got(BUS.ask(EventApi.READ, new ReadEvents(lake.owner, OptionalLong.of(after))));
    }

    private <E extends Event> List<E> all(Class<E> type) throws Exception {
        List<Event> events = new ArrayList<>();
        for (Events page = page(0); ; page = page(page.upTo())) {
            events.addAll(page.events());
            if (!page.more()) {
                return events.stream().filter(type::isInstance).map(type::cast).toList();
            }
        }
    }

    private List<Position> positions() throws Exception {
        return all(Located.class).stream().map(Located::position).toList();
    }

    private static List<Position> positions(int from, int to) {
        return IntStream.range(from, to).mapToObj(EventLogIT::position).toList();
    }

    private WebhookId addWebhook() throws Exception {
        var filter = new EventFilter(
                Set.of(Event.Type.POSITION), Set.of("a"), Optional.of(new Area.Box(1, 2, 3, 4)), Set.of("home"));
        var hook = new Webhook(lake.owner, UUID.randomUUID(), URI.create("http://example.org"), "secret", filter);
        assertEquals(hook, got(BUS.ask(WebhookApi.ADD, hook)).webhook());
        return new WebhookId(lake.owner, hook.id());
    }

    private Optional<WebhookStatus> claim(UUID claim) throws Exception {
        return got(BUS.ask(WebhookApi.CLAIM, new ClaimWebhooks(claim))).webhooks().stream()
                .filter(status -> status.webhook().owner().equals(lake.owner))
                .findAny();
    }

    private void update(String table, String set) throws SQLException {
        lake.text("update " + table + " set " + set + " where shard_key = " + lake.owner.shard() + " returning 1");
    }

    @Test
    void theWebhooksAndWatchedFoldersOfADisabledAccountWaitUntilItIsEnabled() throws Exception {
        int shard = lake.owner.shard();
        lake.text("insert into account (shard_key, name, disabled) values (%d, 'member %1$d', true) returning 1"
                .formatted(shard));
        WebhookId hook = addWebhook();
        var folder = new FolderStoreApi.StoredFolder(lake.owner, "/exports", Set.of(), Optional.empty());
        got(BUS.ask(FolderStoreApi.ADD, new FolderStoreApi.AddFolder(folder, List.of())));
        locate(0, 1);
        assertEquals(Optional.empty(), claim(UUID.randomUUID()));
        assertFalse(isWatched(folder));

        update("account", "disabled = false");
        assertEquals(hook.id(), claim(UUID.randomUUID()).orElseThrow().webhook().id());
        assertTrue(isWatched(folder));
    }

    private static boolean isWatched(FolderStoreApi.StoredFolder folder) throws TimeoutException {
        return got(BUS.ask(FolderStoreApi.LIST, new FolderStoreApi.ListFolders()))
                .folders()
                .contains(folder);
    }

    @Test
    void eventsOfCommitsAtTheSameTimeArePublishedOnceAndInOrder() throws Exception {
        BlockingQueue<Event> published = new LinkedBlockingQueue<>();
        Runnable leave = BUS.subscribe(
                EventApi.HAPPENED,
                page -> published.addAll(page.owner().equals(lake.owner) ? page.events() : List.of()));
        try (var threads = Executors.newFixedThreadPool(4)) {
            threads.invokeAll(IntStream.range(0, 60)
                    .<Callable<Object>>mapToObj(n -> () -> locate(n * 10, n * 10 + 10))
                    .toList());
        }

        assertEquals(Set.copyOf(positions(0, 600)), Set.copyOf(positions()));
        for (Event logged : all(Event.class)) {
            assertEquals(logged, published.poll(KnownLake.GUARD_SECONDS, TimeUnit.SECONDS));
        }
        assertEquals(0, page(0).after(), "nothing is missing before the first event");
        leave.run();
        assertFalse(BUS.hasSubscribers(EventApi.HAPPENED));
    }

    /** Lets a new connection find another timeline than the stored one. */
    private void changeTimeline() throws SQLException {
        lake.text("update lake set timeline = 0 returning 1");
        Schema.detectingRewinds(Database.at(TestLake.URL)).open().close();
    }

    @Test
    void onANewTimelineIdsJumpButNoEventIsLostOrRenamed() throws Exception {
        WebhookId hook = addWebhook();
        locate(0, 2);
        List<Event> before = all(Event.class);
        long last = before.getLast().id();

        changeTimeline();
        changeTimeline();
        locate(2, 4);

        List<Event> after = all(Event.class);
        assertEquals(before, after.subList(0, 2));
        assertTrue(after.get(2).id() > last + 1, "the next id may have been seen before the rewind");
        assertEquals(
                List.of(last, after.subList(2, 4)),
                List.of(page(last).after(), page(last).events()));
        assertEquals(page(last), page(last + 1), "a discarded id gets a gap, and then what is new");

        UUID claim = UUID.randomUUID();
        assertEquals(4, claim(claim).orElseThrow().waiting());
        got(BUS.ask(
                WebhookApi.ADVANCE,
                new WebhookApi.AdvanceWebhook(hook, claim, after.get(2).id(), Optional.empty(), Optional.empty())));
        WebhookStatus status = got(BUS.ask(WebhookApi.READ, hook));
        assertEquals(List.of(after.get(2).id(), 1L, 0L), List.of(status.mark(), status.waiting(), status.missed()));
    }

    @Test
    void anImportEndsOnceAndItsDaysAreForgottenWithIt() throws Exception {
        UUID id = lake.load(new TestFile("events", SeededObservations.of(new Random(3), 20)), 100);
        lake.writer.close(new CloseImport(lake.owner, id, Ledger.Status.DONE, Optional.empty()));

        assertEquals(
                List.of(id + " DONE 20"),
                all(ImportEnded.class).stream()
                        .map(e -> e.importId() + " " + e.status() + " "
                                + e.counts().read())
                        .toList());
        assertFalse(all(DaysChanged.class).getFirst().extent().always());
        lake.undo(id);
        assertTrue(all(DaysChanged.class).stream()
                .allMatch(changed -> changed.extent().always()));
    }

    @Test
    void theRingKeepsTheNewestInLittleRoomAndSaysWhenAnIdIsNotInIt() throws Exception {
        String size = "select pg_total_relation_size('event')";
        lake.writeConnections.transaction(c -> {
            try (var s = c.createStatement()) {
                return s.execute("truncate event");
            }
        });
        locate(0, 1);
        long first = page(0).upTo();
        for (int n = 1; n < 12_000; n += 500) {
            locate(n, n + 500);
        }

        assertEquals(positions(10_001, 12_001), positions());
        for (long unknown : List.of(0L, first, first + 9_999, first + 12_001)) {
            assertEquals(first + 10_000, page(unknown).after());
        }
        assertTrue(Long.parseLong(lake.text(size)) < 2 * 50 * 8_640, "two bytes a point of a day of 50 phones");
    }

    @Test
    void whatAWebhookWaitsForOutlivesTheRingButNotItsDeletion() throws Exception {
        WebhookId hook = addWebhook();
        locate(0, 4_100);
        assertEquals(positions(0, 4_100), positions());

        lake.writer.correct(new StoreApi.Correct(lake.owner, List.of(new Correction.Delete(NOON, NOON + 600_000))));
        assertEquals(positions(600, 4_100), positions());

        got(BUS.ask(WebhookApi.REMOVE, hook));
        locate(0, 1);
        assertEquals(
                "" + EventWriter.RING, lake.text("select count(*) from event where shard_key = " + lake.owner.shard()));
    }

    @Test
    void whatLeavesTheLogBeforeItsTurnIsCountedOnce() throws Exception {
        WebhookId hook = addWebhook();
        update("event_log", "last = last + " + EventWriter.MOST_KEPT);
        locate(0, 7);

        assertEquals(7, got(BUS.ask(WebhookApi.READ, hook)).missed());
        WebhookStatus claimed = claim(UUID.randomUUID()).orElseThrow();
        assertEquals(7, claimed.missed());
        assertEquals(EventWriter.MOST_KEPT, claimed.waiting());
    }

    @Test
    void aWebhookHasOneClaimAtATimeAndOneThatWasLostMovesNothing() throws Exception {
        WebhookId hook = addWebhook();
        UUID first = UUID.randomUUID();
        assertEquals(Optional.empty(), claim(first), "nothing is due");
        locate(0, 2);
        long mark = claim(first).orElseThrow().mark();
        var advance = new AdvanceWebhook(hook, first, mark + 1, Optional.empty(), Optional.empty());
        got(BUS.ask(WebhookApi.ADVANCE, advance));
        assertEquals(Optional.empty(), claim(UUID.randomUUID()));

        update("webhook", "due = now()");
        assertEquals(mark + 1, claim(UUID.randomUUID()).orElseThrow().mark());
        assertThrows(FaultException.class, () -> got(BUS.ask(WebhookApi.ADVANCE, advance)));
    }

    @Test
    void forgettingTakesOutWhatIsMeantAndNoMore() throws Exception {
        commit(log -> {
            log.located("a", MONDAY, position(0), 80);
            log.located("a", MONDAY.plusDays(1), position(1), 80);
            log.located("b", MONDAY, position(2), 80);
        });
        commit(log -> log.forgetJournals("a", Optional.of(MONDAY)));
        assertEquals(positions(1, 3), positions());

        lake.writer.removeKinds(new RemoveKinds(lake.owner, Optional.empty(), Set.of(ObservationKind.BATTERY)));
        assertEquals(Double.NaN, all(Located.class).getFirst().battery());
        lake.writer.removeKinds(new RemoveKinds(lake.owner, Optional.empty(), Set.of(ObservationKind.FIX)));
        assertEquals(List.of(), positions());
    }

    @Test
    void aRestoredLakeGivesNoIdAgainAndPostsNothingOld() throws Exception {
        WebhookId hook = addWebhook();
        locate(0, 3);
        long givenAfterTheBackup = page(0).upTo() + 2;
        try (var connection = lake.writeConnections.open()) {
            RestoredSchema.adopt(connection, "", "");
        }
        locate(3, 8);

        assertTrue(page(givenAfterTheBackup).after() > givenAfterTheBackup);
        assertEquals(positions(3, 8), positions());
        WebhookStatus status = got(BUS.ask(WebhookApi.READ, hook));
        assertEquals(List.of(3L, 5L), List.of(status.missed(), status.waiting()));
    }

    @Test
    void aWebhookGoesOnWhenTheClockIsSetBackButKeepsTheRestThatItAskedFor() throws Exception {
        addWebhook();
        locate(0, 1);
        update("webhook", "due = now() + interval '1 hour', failures = 1");
        assertEquals(Optional.empty(), claim(UUID.randomUUID()));
        update("webhook", "failures = 0");
        assertTrue(claim(UUID.randomUUID()).isPresent());
    }
}
