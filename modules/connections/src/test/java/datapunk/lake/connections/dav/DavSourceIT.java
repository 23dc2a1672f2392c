package datapunk.lake.connections.dav;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.connections.FolderCount;
import datapunk.lake.bus.connections.FolderCount.LeftOut;
import datapunk.lake.bus.connections.FolderCount.Reason;
import datapunk.lake.connections.source.MemoryTarget;
import datapunk.lake.model.ItemRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a sync imports from servers that behave like the large providers. */
class DavSourceIT {
    private static final int PAST = 2020;
    private static final int FUTURE = 2099;

    private final ScriptedDav server = new ScriptedDav();
    private final MemoryTarget lake;

    DavSourceIT(@TempDir Path folder) throws IOException {
        lake = new MemoryTarget(folder);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static String toCalendar(String title, int year) {
        return """
        BEGIN:VCALENDAR
        BEGIN:VEVENT
        UID:%s
        SUMMARY:%s
        DTSTART:%d0101T100000Z
        END:VEVENT
        END:VCALENDAR
        """.formatted(title, title, year);
    }

    private void put(String title, int year) {
        server.put("/home/" + title + ".ics", toCalendar(title, year));
    }

    /** Syncs the calendars, and returns the titles of what that has imported. */
    private String sync() throws IOException {
        int before = lake.imported.size();
        DavSource.CALDAV.sync(server.describe("/"), lake);
        List<String> titles = new ArrayList<>();
        for (String file : lake.imported.subList(before, lake.imported.size())) {
            for (ItemRecord item : PartReader.readItems(file)) {
                boolean isCancelled = String.valueOf(item.attributes()).contains("\"STATUS\":\"CANCELLED\"");
                titles.add(item.texts().title() + (isCancelled ? " cancelled" : ""));
            }
        }
        return String.join(", ", titles.stream().sorted().toList());
    }

    /**
     * Open-Xchange lists only the period from {@code com.openexchange.caldav.interval.start}, and some versions answer
     * 404 for anything older (open-xchange/appsuite-middleware, {@code documentation/configuration/CalDAV.md} and {@code
     * CalDAVFolderCollection.getObject}).
     */
    @ParameterizedTest
    @ValueSource(strings = {"expired token", "full sync", "no tokens"})
    void aListingThatLacksAppointmentsCancelsOnlyWhatIsToCome(String cause) throws IOException {
        put("Dentist", PAST);
        put("Party", FUTURE);
        server.put("/home/empty.ics", "BEGIN:VCALENDAR\nEND:VCALENDAR\n");
        assertEquals("Dentist, Party", sync());
        server.files.keySet().removeIf(path -> !path.contains("empty"));
        switch (cause) {
            case "expired token" -> server.expireToken();
            case "full sync" -> lake.startEpoch();
            default -> server.refusedQueries.add("sync-collection");
        }
        assertEquals("Party cancelled", sync());
        assertEquals("", sync());

        put("Dentist", PAST);
        put("Party", FUTURE);
        assertEquals(cause.equals("full sync") ? "Dentist, Party" : "Party", sync());
        server.refusedQueries.clear();
        assertEquals("", sync());
        server.delete("/home/Dentist.ics");
        assertEquals("Dentist cancelled", sync());
    }

    /** The multiget of iCloud answers 404 for some entries that it lists (AvengeMedia/dankcalendar, issue 108). */
    @Test
    void aListedEntryThatIsNotFoundIsAbsent() throws IOException {
        put("Dentist", PAST);
        put("Party", FUTURE);
        put("Ghost", FUTURE);
        server.refusals.put("/home/Ghost.ics", 404);
        assertEquals("Dentist, Party", sync());
        assertEquals(List.of("0:3"), List.copyOf(lake.readCursors("token:").values()));
        assertEquals("", sync());
        assertEquals(List.of(FolderCount.of("home", 3, 2, List.of(new LeftOut(Reason.NOT_FOUND, 1)))), lake.counts);
        server.refusals.clear();
        assertEquals("Ghost", sync());

        put("Dentist", PAST + 1);
        put("Party", FUTURE + 1);
        server.files.keySet().forEach(path -> server.refusals.put(path, 404));
        assertEquals("Party cancelled", sync());
    }

    /** Nextcloud adds these two books to every account (nextcloud/server, {@code SystemAddressbook.URI_SHARED}). */
    @Test
    void generatedAddressBooksAreSyncedOnlyIfChosen() throws IOException {
        String system = "/z-server-generated--system/";
        String recent = "/z-app-generated--contactsinteraction--recent/";
        Map.of("/contacts/", "Friend", system, "Stranger", recent, "Recipient")
                .forEach((book, name) -> server.put(book + "a.vcf", "BEGIN:VCARD\nFN:" + name + "\nEND:VCARD\n"));
        assertEquals(
                List.of("/contacts/ true", recent + " false", system + " false"),
                DavSource.CARDDAV.listFolders(server.describe("/")).stream()
                        .map(book -> book.id() + " " + book.byDefault())
                        .toList());
        DavSource.CARDDAV.sync(server.describe("/"), lake);
        DavSource.CARDDAV.sync(server.describe("/", system), lake);
        DavSource.CARDDAV.sync(server.describe(recent), lake);
        assertEquals(
                List.of("FN:Friend", "FN:Stranger", "FN:Recipient"),
                lake.imported.stream()
                        .flatMap(String::lines)
                        .filter(line -> line.startsWith("FN:"))
                        .toList());
    }

    private void assertCounts(int total, int fetched) {
        assertEquals(List.of(FolderCount.of("home", total, fetched, List.of())), lake.counts);
    }

    /** The second server refuses to list its files, and so is counted by its changes since the beginning. */
    @ParameterizedTest
    @ValueSource(strings = {"nothing", "<getetag/><resourcetype/>"})
    void anEntryThatNoChangeAnnouncedIsFetchedAndAGapFails(String refused) throws IOException {
        server.refusedQueries.add(refused);
        put("Dentist", PAST);
        assertEquals("Dentist", sync());
        assertCounts(1, 1);
        server.files.put("/home/Quiet.ics", toCalendar("Quiet", PAST));
        server.files.put("/home/Broken.ics", toCalendar("Broken", PAST));
        server.refusals.put("/home/Broken.ics", 500);
        assertEquals(
                "server-failed",
                assertThrows(FaultException.class, this::sync).fault().code());
        assertCounts(3, 2);
        server.refusals.clear();
        assertEquals("Broken", sync());
        assertCounts(3, 3);
    }

    @Test
    void whatAServerNoLongerListsIsNeitherCountedNorCancelledWhileTheTokenHolds() throws IOException {
        put("Dentist", PAST);
        put("Party", FUTURE);
        sync();
        server.files.remove("/home/Party.ics");
        assertEquals("", sync());
        assertCounts(1, 1);
    }

    /** These are the cursors that release 16f13d96 saves for this appointment. */
    @Test
    void theCursorsOfAnEarlierReleaseAreCountedWithoutAnImport() throws IOException {
        put("Dentist", PAST);
        lake.cursors.put("token:3b122b9d4638c4dd", "0:1");
        lake.cursors.put("resource:3b122b9d4638c4dd:d233c2d58435a7bc", "0:3bebba7c67919752 7de3e38e73038666/");
        lake.cursors.put("part:7de3e38e73038666/", "0 4cce1f15f2f4e79a -1714009892 0 0 35 original1");
        server.refusals.put("/home/Dentist.ics", 500);
        assertEquals("", sync());
        assertCounts(1, 1);
        server.refusals.clear();
        server.put("/home/Dentist.ics", toCalendar("Dentist", PAST) + "\n");
        assertEquals("", sync());
    }

    @Test
    void aPastAppointmentThatMovesToAnotherCalendarIsNotCancelled() throws IOException {
        put("Dentist", PAST);
        put("Party", PAST);
        assertEquals("Dentist, Party", sync());
        server.delete("/home/Dentist.ics");
        server.put("/office/Dentist.ics", toCalendar("Dentist", PAST));
        assertEquals("Dentist", sync());
    }
}
