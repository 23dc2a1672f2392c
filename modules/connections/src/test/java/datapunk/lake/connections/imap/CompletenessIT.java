package datapunk.lake.connections.imap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.testkit.ScriptedImap;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A sync accounts for every email that the server counts, also if the server lists only some at a time. */
class CompletenessIT extends ScriptedImapTestCase {
    private static final String MAY = "06-May-2024 09:08:09 +0200";

    /** Yahoo announces its limit (RFC 9738; s1t5/mail-archiver, issue 490). Others do not (smiley22/S22.Imap, issue 129). */
    @ParameterizedTest
    @ValueSource(strings = {"MESSAGELIMIT=1000", "IDLE"})
    void aLimitedSearchIsContinued(String capability) throws IOException {
        server.offer(capability);
        server.limitSearches(1_000);
        deliver("INBOX", 2_500);
        sync();
        assertEquals(2_500, listImported("Subject").size());
        assertEquals("INBOX 2500/2500", showCounts());
        assertEquals(
                List.of("UID SEARCH UID 1:*", "UID SEARCH UID 1:1500", "UID SEARCH UID 1:500"), takeCommands("SEARCH"));
        sync();
        assertEquals(List.of(), takeCommands("FETCH"));
        assertEquals("INBOX 2500/2500", showCounts());
    }

    /** Yahoo fails some searches (mscdex/node-imap, issue 737). */
    @ParameterizedTest
    @ValueSource(strings = {"TAG NO [SERVERBUG] UID SEARCH Server error\n", "TAG BAD Too many\n", "* SEARCH 7\n"})
    void withoutAWorkingSearchEmailsAreListedByPosition(String response) throws IOException {
        deliver("INBOX", 501);
        server.answer("SEARCH", response);
        sync();
        assertEquals("INBOX 501/501", showCounts());
    }

    @Test
    void aGapIsAFailureUntilALaterSyncClosesIt() throws IOException {
        deliver("INBOX", 5);
        server.answer("SEARCH", "* SEARCH 4 5\n");
        server.answer(command -> command.startsWith("FETCH"), "TAG NO Not now\n");
        assertEquals(
                "The server did not deliver 3 of the 5 emails in “INBOX”. Everything else was synced.",
                fail().detail());
        assertEquals("INBOX 2/5 missing 3", showCounts());
        server.behave();
        sync();
        assertEquals("INBOX 5/5", showCounts());
        assertEquals(List.of("INBOX 3", "INBOX 4", "INBOX 0", "INBOX 1", "INBOX 2"), listImported("Subject"));
    }

    @Test
    void anEmailThatIsDeletedDuringTheSyncIsNoGap() throws IOException {
        deliver("INBOX", 3);
        server.answer(
                command -> {
                    if (command.contains("SIZE")) {
                        server.expunge("INBOX", 2);
                        server.deliver("INBOX", "for the next sync");
                    }
                    return false;
                },
                "");
        sync();
        assertEquals("INBOX 2/2", showCounts());
    }

    /** Copies of one email fill a batch, but only the first takes space. */
    @Test
    void aFolderIsContinuedInANewSessionAfterEachImport() throws IOException {
        String large = ScriptedImap.compose("large") + "x".repeat(1_000_000);
        for (int copy = 0; copy < 140; copy++) {
            server.deliver("INBOX", large, MAY);
        }
        server.deliver("INBOX", "last");
        sync();
        assertEquals(2, target.imported.size());
        assertEquals(List.of("large", "last"), listImported("Subject"));
        assertEquals("INBOX 141/141", showCounts());
        assertEquals(2, takeCommands("CONNECT").size());
        sync();
        assertEquals(List.of(), takeCommands("FETCH"));
    }

    @Test
    void aFailedImportSavesNoCursorAndNoCount() {
        server.deliver("INBOX", "a");
        target.failsToImport = true;
        assertThrows(IOException.class, this::sync);
        assertEquals(Map.of(), target.cursors);
        assertEquals("", showCounts());
    }

    @Test
    void theStartDateGoesByTheDayOfTheServerAndIsCounted() throws IOException {
        server.limitSearches(2);
        since = Optional.of(LocalDate.of(2024, 5, 6));
        server.deliver("INBOX", ScriptedImap.compose("early"), "06-MAY-2024 00:30:00 +0200");
        server.deliver("INBOX", ScriptedImap.compose("late"), " 5-May-2024 23:30:00 -0700");
        deliver("INBOX", 3);
        sync();
        assertEquals(List.of("early", "INBOX 0", "INBOX 1", "INBOX 2"), listImported("Subject"));
        server.takeCommands();
        sync();
        assertEquals(List.of(), takeCommands("FETCH"));
        assertEquals("INBOX 4/5 BEFORE_START 1", showCounts());
    }

    /** Yahoo shows and counts only the newest emails of a folder (joeyates/imap-backup, issue 218). */
    @Test
    void aFullWindowIsAWarningAndWhatSlidesIntoItIsFetched() throws IOException {
        for (int uid = 2; uid <= 10_001; uid++) {
            server.put("INBOX", uid, ScriptedImap.compose("number " + uid), MAY);
        }
        sync();
        assertTrue(target.counts.getFirst().mayHideOlder());
        server.expunge("INBOX", 10_001);
        server.expunge("INBOX", 10_000);
        server.put("INBOX", 1, ScriptedImap.compose("oldest"), MAY);
        sync();
        assertEquals("oldest", listImported("Subject").getLast());
        assertFalse(target.counts.getFirst().mayHideOlder());
    }

    @Test
    void aReleasedCursorIsTrustedIfTheServerHasNoLimit() throws IOException {
        since = Optional.of(LocalDate.of(2024, 1, 1));
        server.deliver("INBOX", ScriptedImap.compose("old"), "01-Jan-2020 00:00:00 +0000");
        deliver("INBOX", 4);
        target.cursors.put("folder INBOX", "0/11 4 3");
        server.answer("INTERNALDATE", "TAG BAD Interrupted\n");
        fail();
        server.behave();
        sync();
        assertEquals(List.of("INBOX 1", "INBOX 3"), listImported("Subject"));
        assertEquals("INBOX 4/5 BEFORE_START 1", showCounts());
    }

    @Test
    void aReleasedCursorOfALimitedServerIsRepairedWithoutDoubles() throws IOException {
        server.put("INBOX", 3, ScriptedImap.compose("newest"), MAY);
        sync();
        target.cursors.put("folder INBOX", "0/11 3");
        server.limitSearches(1);
        deliver("INBOX", 2);
        sync();
        assertEquals(List.of("newest", "INBOX 0", "INBOX 1"), listImported("Subject"));
        assertEquals("INBOX 3/3", showCounts());
    }
}
