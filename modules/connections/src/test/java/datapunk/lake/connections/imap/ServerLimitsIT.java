package datapunk.lake.connections.imap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.connections.source.SyncPostponedException;
import datapunk.lake.testkit.ScriptedImap;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lake keeps within Gmail's limit, and leaves a server alone that refuses. */
class ServerLimitsIT extends ScriptedImapTestCase {
    private Instant now = Instant.parse("2026-01-05T10:20:00Z");

    private void deliverMegabytes(String folder, int emails) {
        for (int i = 0; i < emails; i++) {
            server.deliver(
                    folder, ScriptedImap.compose("number " + i) + "x".repeat(1 << 20), "06-May-2024 09:08:09 +0200");
        }
    }

    /** Google allows 2,500 MB a day (chatwoot/chatwoot, issue 6082). Here, two emails are a day's budget. */
    @Test
    void gmailIsSpreadOverDaysAndSaysWhenItEnds() throws IOException {
        source = new ImapSource(2_000_000, () -> now);
        server.offer("X-GM-EXT-1");
        server.addFolder("All", "\\All");
        deliverMegabytes("All", 7);
        var first = assertThrows(SyncPostponedException.class, this::sync);
        assertEquals("All 2/7 missing 5", showCounts());
        assertEquals(Instant.parse("2026-01-06T11:00:00Z"), first.resume());
        assertEquals(Instant.parse("2026-01-08T14:00:00Z"), first.expectedEnd());

        now = first.resume().minusSeconds(1);
        assertEquals(
                first.resume(),
                assertThrows(SyncPostponedException.class, this::sync).resume());
        assertEquals("All 2/7 missing 5", showCounts());
        now = first.resume();
        now = assertThrows(SyncPostponedException.class, this::sync).resume();
        now = assertThrows(SyncPostponedException.class, this::sync).resume();
        sync();
        assertEquals(7, listImported("Subject").size());
        assertEquals(Instant.parse("2026-01-08T13:00:00Z"), now);
    }

    @Test
    void aClockThatWasYearsAheadCostsOneDay() throws IOException {
        source = new ImapSource(1, () -> now);
        server.offer("X-GM-EXT-1");
        server.addFolder("All", "\\All");
        deliverMegabytes("All", 2);
        Instant right = now;
        now = Instant.parse("2036-01-05T10:20:00Z");
        assertThrows(SyncPostponedException.class, this::sync);
        now = right;
        now = assertThrows(SyncPostponedException.class, this::sync).resume();
        assertEquals(Instant.parse("2026-01-06T11:00:00Z"), now);
        sync();
        assertEquals("All 2/2", showCounts());
    }

    @Test
    void otherServersHaveNoBudget() throws IOException {
        source = new ImapSource(1, () -> now);
        deliverMegabytes("INBOX", 2);
        sync();
        assertEquals("INBOX 2/2", showCounts());
    }

    /** The words are Gmail's (chatwoot/chatwoot, issue 6082), RFC 5530's and Exchange's (imapsync/imapsync, issue 212). */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "TAG NO [OVERQUOTA] Account exceeded command or bandwidth limits.\n",
                "* BYE [OVERQUOTA] Account exceeded command or bandwidth limits.\n",
                "TAG NO [LIMIT] Slow down\n* BYE Goodbye\n",
                "TAG BAD Request is throttled. Suggested Backoff Time: 178755 milliseconds\n"
            })
    void aNamedLimitEndsTheSyncAtOnceAndKeepsWhatCame(String response) throws IOException {
        deliver("INBOX", 1_200);
        var fetches = new AtomicInteger();
        server.answer(command -> command.contains("PEEK") && fetches.incrementAndGet() > 1, response);
        assertEquals("limit-reached", fail().code());
        assertEquals(2, fetches.get());
        assertEquals(List.of("CONNECT"), takeCommands("CONNECT"));
        assertEquals(500, listImported("Subject").size());
        server.behave();
        sync();
        assertEquals(1_200, listImported("Subject").size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"TAG NO Some messages could not be FETCHed (Failure)\n", "* BYE System Error\n"})
    void aServerThatRefusesEverythingIsLeftAlone(String response) {
        deliver("INBOX", 1_200);
        server.addFolder("Work", "");
        deliver("Work", 10);
        server.answer("PEEK", response);
        assertEquals("limit-reached", fail().code());
        assertEquals(5 + 1, takeCommands("PEEK").size());
        assertEquals("INBOX 0/1200 missing 1200, Work 0/10 missing 10", showCounts());
    }

    @Test
    void damagedEmailsInARowDoNotKeepOutTheOthers() {
        deliver("INBOX", 12);
        server.answer(command -> command.matches("UID FETCH [1-8]\\b.*PEEK.*"), "TAG NO Damaged\n");
        assertEquals("server-failed", fail().code());
        assertEquals("INBOX 4/12 missing 8", showCounts());
        assertEquals("server-failed", fail().code());
    }
}
