package datapunk.lake.simulator.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.cache.log.EventKind;
import datapunk.lake.cache.log.Pseudonymizer;
import datapunk.lake.cache.log.RequestLog;
import datapunk.lake.simulator.Contender;
import datapunk.lake.simulator.Event;
import datapunk.lake.simulator.ReplayHarness;
import datapunk.lake.simulator.household.Household;
import datapunk.lake.warming.QuestionKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoggedTraceTest {
    private static final byte[] SECRET = "a secret of sixteen bytes or more".getBytes(StandardCharsets.US_ASCII);
    private static final QuestionKey TILE = QuestionKey.tile(7, 14, 8800, 5373);

    @TempDir
    Path folder;

    private Path file() {
        return folder.resolve("requests.log");
    }

    private static List<Event> events(LoggedTrace trace) {
        List<Event> events = new ArrayList<>();
        trace.events().forEachRemaining(events::add);
        return events;
    }

    @Test
    void aPlainLogIsReadAsItWasWritten() throws Exception {
        try (var log = RequestLog.plain(file(), 1 << 20)) {
            log.request(1_000, 0, TILE, 5_000, 42.5);
            log.invalidate(2_000, 0, TILE);
            log.ingest(2_000, 7);
            log.restart(3_000, EventKind.RESTART_L1);
        }
        LoggedTrace trace = LoggedTrace.of(file());
        assertEquals(
                List.of(
                        new Event(1_000, EventKind.REQUEST, TILE, 5_000, 42.5),
                        new Event(2_000, EventKind.INVALIDATE, TILE, 0, 0),
                        Event.ingest(2_000, 7),
                        Event.restart(3_000, EventKind.RESTART_L1)),
                events(trace));
        assertFalse(trace.isHidden());
        assertEquals(List.of(), trace.notices());
        assertEquals(1, trace.days());
    }

    @Test
    void aHiddenLogShowsOnlyWhichKeysAreEqual() throws Exception {
        QuestionKey sameTileOfAnother = QuestionKey.tile(8, 14, 8800, 5373);
        try (var log = RequestLog.hidden(file(), 1 << 20, new Pseudonymizer(SECRET))) {
            log.request(1_000, 0, TILE, 5_000, 40);
            log.request(2_000, 0, TILE, 5_000, 0);
            log.request(3_000, 0, sameTileOfAnother, 5_000, 60);
        }
        LoggedTrace trace = LoggedTrace.of(file());
        List<Event> read = events(trace);
        assertTrue(trace.isHidden());
        assertEquals(read.get(0).key(), read.get(1).key());
        assertNotEquals(read.get(0).key(), read.get(2).key());
        read.forEach(e -> assertEquals(QuestionKey.Kind.OTHER, e.key().kind()));
        byte[] bytes = Files.readAllBytes(file());
        assertEquals(-1, indexOf(bytes, ByteBuffer.allocate(4).putInt(8800).array()));
        assertEquals(-1, indexOf(bytes, ByteBuffer.allocate(4).putInt(5373).array()));
    }

    private static int indexOf(byte[] where, byte[] what) {
        for (int i = 0; i + what.length <= where.length; i++) {
            if (Arrays.equals(where, i, i + what.length, what, 0, what.length)) {
                return i;
            }
        }
        return -1;
    }

    @Test
    void aHitHasTheCostOfItsLastLoad() throws Exception {
        try (var log = RequestLog.plain(file(), 1 << 20)) {
            log.request(1_000, 0, TILE, 5_000, 40);
            log.request(2_000, 0, TILE, 5_000, 0);
            log.request(3_000, 0, QuestionKey.day(7, 20_000), 100, 0);
        }
        List<Event> read = events(LoggedTrace.of(file()));
        assertEquals(40, read.get(1).loadMillis());
        assertEquals(40, read.get(2).loadMillis(), "the mean, when it was never loaded");
    }

    @Test
    void theLogStaysWithinItsLimitAndKeepsTheNewestEntries() throws Exception {
        long bound = 1 << 17;
        try (var log = RequestLog.plain(file(), bound)) {
            for (int i = 0; i < 20_000; i++) {
                log.request(i * 1_000L, 0, QuestionKey.tile(1, 10, i, i), 3_000, 30);
            }
        }
        assertTrue(Files.size(file()) + Files.size(RequestLog.predecessor(file())) <= bound);
        List<Event> read = events(LoggedTrace.of(file()));
        assertEquals(19_999_000, read.getLast().millis());
        assertTrue(read.size() > 1_000, read.size() + " lines");
    }

    @Test
    void theNextProcessContinuesTheLog() throws Exception {
        try (var log = RequestLog.plain(file(), 1 << 20)) {
            log.request(1_000, 0, TILE, 5_000, 40);
        }
        try (var log = RequestLog.plain(file(), 1 << 20)) {
            log.request(2_000, 0, TILE, 5_000, 40);
        }
        assertEquals(2, events(LoggedTrace.of(file())).size());
    }

    @Test
    void anIncompleteLogIsReadAsFarAsPossibleWithANotice() throws Exception {
        try (var log = RequestLog.plain(file(), 1 << 20)) {
            log.request(1_000, 0, TILE, 5_000, 40);
            log.request(2_000, 0, TILE, 5_000, 40);
        }
        byte[] whole = Files.readAllBytes(file());
        Files.write(file(), Arrays.copyOf(whole, whole.length - 7));
        LoggedTrace trace = LoggedTrace.of(file());
        assertEquals(1, events(trace).size());
        assertEquals(
                List.of("requests.log is truncated: its last 33 bytes are incomplete and were ignored."),
                trace.notices());
    }

    @Test
    void otherFilesAreRefusedWithASentence() throws IOException {
        assertEquals("No request log at " + file() + ".", refusal());
        Files.writeString(file(), "latitude,longitude\n52.5,13.4\n");
        assertTrue(refusal().contains("is not a request log"), this::refusal);
        Files.write(file(), new byte[5]);
        assertTrue(refusal().contains("is not a request log"), this::refusal);
        Files.delete(file());
        RequestLog.plain(file(), 1 << 20).close();
        assertTrue(refusal().contains("contains no requests yet"), this::refusal);
        byte[] head = Files.readAllBytes(file());
        head[15] = 41;
        Files.write(file(), head);
        assertTrue(refusal().contains("another version"), this::refusal);
    }

    private String refusal() {
        return String.valueOf(assertThrows(RequestLogException.class, () -> LoggedTrace.of(file()))
                .getMessage());
    }

    @Test
    void aLoggedHouseholdGivesTheSameHitsAsTheOriginal() throws Exception {
        var household = new Household(5, 3, 4);
        for (boolean hidden : new boolean[] {false, true}) {
            Path file = folder.resolve("h" + hidden);
            try (var log = hidden
                    ? RequestLog.hidden(file, 1 << 26, new Pseudonymizer(SECRET))
                    : RequestLog.plain(file, 1 << 26)) {
                for (var all = household.events(); all.hasNext(); ) {
                    Event event = all.next();
                    switch (event.kind()) {
                        case REQUEST -> log.request(event.millis(), 0, event.key(), event.bytes(), event.loadMillis());
                        case INVALIDATE -> log.invalidate(event.millis(), 0, event.key());
                        case INGEST -> log.ingest(event.millis(), event.key().user());
                        case RESTART_L1, RESTART_ALL -> log.restart(event.millis(), event.kind());
                    }
                }
            }
            assertEquals(
                    ReplayHarness.run(household, Contender.INFINITE).reads(),
                    ReplayHarness.run(LoggedTrace.of(file), Contender.INFINITE).reads());
        }
    }
}
