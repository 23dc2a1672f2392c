package datapunk.lake.ingest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.ingest.LiveApi;
import datapunk.lake.bus.ingest.LiveApi.Receive;
import datapunk.lake.bus.store.Ledger.Counts;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.TailApi;
import datapunk.lake.bus.store.live.TailApi.FoldTail;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Message;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How live messages are stored: order, replays, paging and the cost of a write. */
@Tag("integrity")
class LiveIT extends LiveTestCase {
    @Test
    void anyOrderWithReplaysThroughTwoProcessesGivesTheSameLake() throws Exception {
        Device orderly = phone();
        send(lake, orderly, TUESDAY, points(0, 1600));
        Device wild = phone();
        List<String> bodies = points(0, 1600);
        bodies.addAll(points(700, 900));
        var random = new Random(14);
        Collections.shuffle(bodies, random);
        for (int from = 0, size = 900; from < bodies.size(); from += size, size = Math.max(size / 2, 1)) {
            RealLake process = random.nextBoolean() ? lake : behind;
            send(process, wild, TUESDAY, bodies.subList(from, from + size));
            behind.bus.ask(TailApi.FOLD, new FoldTail(wild.owner()));
            lake.ask(TailApi.FOLD, new FoldTail(wild.owner()));
        }
        assertEquals(content(orderly), content(wild));
        assertEquals("1600", select(wild, "count(*) from fix"));
        assertEquals(
                new Counts(3600, 3200, 400, 0, 0), journals(wild).getFirst().counts());
        assertEquals(1800, journals(wild).getFirst().messages());
    }

    @Test
    void pagesOfADayOfManyPhonesHaveEachPointOnceAndInOrder() throws Exception {
        Device sparse = phone();
        send(lake, sparse, TUESDAY, points(1200, 1500));
        for (int i = 0; i < 8; i++) {
            send(
                    lake,
                    add(sparse.owner(), false),
                    TUESDAY,
                    List.of(points(0, 2000).toString()));
        }
        journals(sparse);
        var period = new Period((MONDAY + 90 * 60) * 1000, (MONDAY + 1990 * 60) * 1000);
        for (Optional<Long> asOf : List.of(Optional.<Long>empty(), Optional.of(System.currentTimeMillis()))) {
            List<JsonArray> rows = new ArrayList<>();
            Optional<String> after = Optional.empty();
            do {
                var question = new Question.Points(
                        sparse.owner(), Optional.empty(), period, Optional.empty(), 13_001, after, asOf);
                JsonObject page =
                        lake.ask(StoreApi.ANSWER, question).body().buffer().toJsonObject();
                page.getJsonArray("rows").forEach(row -> rows.add((JsonArray) row));
                after = Optional.ofNullable(page.getString("next"));
            } while (after.isPresent());
            assertEquals(8 * 1900 + 300, rows.size());
            assertEquals(
                    rows.stream()
                            .distinct()
                            .sorted(Comparator.comparing(row -> row.getLong(0)))
                            .toList(),
                    rows);
            JsonArray last = rows.getLast();
            var ofOne = new Question.Points(
                    sparse.owner(),
                    Optional.empty(),
                    period,
                    Optional.of(last.getString(8)),
                    5000,
                    Optional.empty(),
                    asOf);
            assertEquals(
                    1900,
                    lake.ask(StoreApi.ANSWER, ofOne)
                            .body()
                            .buffer()
                            .toJsonObject()
                            .getJsonArray("rows")
                            .size());
        }
    }

    @Test
    void aNewPointWritesOnlyItsHour() throws Exception {
        Device phone = phone();
        send(lake, phone, TUESDAY, points(0, 630));
        journals(phone);
        String versions = "string_agg(xmin::text, ' ' order by part) filter (where part <= 10000) from block";
        String before = select(phone, versions);
        send(lake, phone, TUESDAY, points(630, 631));
        journals(phone);
        assertEquals(before, select(phone, versions));
        assertEquals("631", select(phone, "count(*) from fix"));
    }

    @Test
    void aBatchAboutManyKnownDaysIsWrittenWithOneStatement() throws Exception {
        Device phone = phone();
        for (int minute : List.of(0, 1)) {
            send(
                    lake,
                    phone,
                    TUESDAY,
                    List.of(IntStream.range(0, 20)
                            .mapToObj(day -> point(day * 1440 + minute))
                            .toList()
                            .toString()));
            journals(phone);
        }
        assertEquals("40 1", select(phone, "sum(n) || ' ' || count(distinct cmin::text) from block"));
    }

    @Test
    void aMessageWithAKnownIdempotencyKeyIsNotCountedAgainInAnyProcess() throws Exception {
        Device phone = phone();
        Receive first = message(phone, TUESDAY, point(1), Optional.of("a"));
        assertFalse(lake.ask(LiveApi.RECEIVE, first).replayed());
        assertTrue(behind.ask(LiveApi.RECEIVE, first).replayed());
        Receive other = message(phone, TUESDAY, point(2), Optional.of("a"));
        assertEquals(
                "idempotency-key-reused",
                assertThrows(FaultException.class, () -> lake.ask(LiveApi.RECEIVE, other))
                        .fault()
                        .code());
        assertEquals(new Counts(2, 2, 0, 0, 0), journals(phone).getFirst().counts());
    }

    @Test
    void anotherQueryWithAKnownIdempotencyKeyIsRefusedRatherThanDropped() throws Exception {
        Device phone = phone();
        Function<String, Receive> at = lat -> new Receive(
                phone,
                new Message(
                        new byte[0], "", Map.of("lat", lat, "lon", "12"), "", App.OTHER, System.currentTimeMillis()),
                Optional.of("a"));
        lake.ask(LiveApi.RECEIVE, at.apply("55"));
        assertEquals(
                "idempotency-key-reused",
                assertThrows(FaultException.class, () -> lake.ask(LiveApi.RECEIVE, at.apply("56")))
                        .fault()
                        .code());
    }
}
