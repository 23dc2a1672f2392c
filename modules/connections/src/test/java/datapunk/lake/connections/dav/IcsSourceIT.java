package datapunk.lake.connections.dav;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import datapunk.lake.bus.connections.FolderCount;
import datapunk.lake.connections.source.MemoryTarget;
import datapunk.lake.model.ItemRecord;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a sync imports from a feed that invents new UIDs for each request. */
class IcsSourceIT {
    private static final String BINS = "SUMMARY:Bins UID:bins# DTSTART:20990101T100000Z";
    private static final String CHOIR = "UID:choir# SUMMARY:Choir DTSTART:20990102T100000Z RRULE:FREQ=WEEKLY";
    private static final String CONCERT =
            "UID:choir# SUMMARY:Concert DTSTART:20990110T100000Z RECURRENCE-ID:20990109T100000Z";

    private final ScriptedDav server = new ScriptedDav();
    private final MemoryTarget lake;
    private int requests;

    IcsSourceIT(@TempDir Path folder) throws IOException {
        lake = new MemoryTarget(folder);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /** Syncs a feed in which # is the number of the request, and returns the UIDs of what that has imported. */
    private String sync(String... events) throws IOException {
        var feed = new StringBuilder("BEGIN:VCALENDAR\r\n");
        for (String event : events) {
            feed.append(("BEGIN:VEVENT " + event + " END:VEVENT ").replace(" ", "\r\n"));
        }
        server.put("/feed.ics", feed.toString().replace("#", Integer.toString(++requests)) + "END:VCALENDAR\r\n");
        int before = lake.imported.size();
        new IcsSource().sync(server.describe("/feed.ics"), lake);
        List<String> uids = new ArrayList<>();
        for (String file : lake.imported.subList(before, lake.imported.size())) {
            for (ItemRecord item : PartReader.readItems(file)) {
                var values = new JsonObject(item.attributes());
                uids.add(values.getString("UID", "none") + (values.containsKey("STATUS") ? " cancelled" : ""));
            }
        }
        return String.join(", ", uids.stream().sorted().toList());
    }

    @Test
    void aFullSyncRestoresTheFirstUidsWithoutTheKeptFiles() throws IOException {
        assertEquals("bins1, choir1, choir1", sync(BINS, CHOIR, CONCERT));
        assertFalse(lake.cursors.toString().contains("bins"));
        lake.originals.clear();
        lake.startEpoch();
        assertEquals("bins1, choir1, choir1", sync(BINS, CHOIR, CONCERT));
        assertEquals("bins1 cancelled", sync(CHOIR, CONCERT));
        assertEquals("bins1", sync(BINS, CHOIR, CONCERT));
    }

    @Test
    void aSyncWithoutNewsCountsTheWholeFeed() throws IOException {
        sync(BINS, CHOIR);
        lake.counts.clear();
        assertEquals("", sync(BINS, CHOIR));
        assertEquals(List.of(FolderCount.of("Test", 2, 2, List.of())), lake.counts);
    }

    /** The cursor is the one that release 16f13d96 saves for this appointment. */
    @Test
    void cursorsWithoutUidsGetThemFromTheKeptFiles() throws IOException {
        lake.cursors.put("part:3cf560c17001b803/", "0 48aab8eb78f73a05 -6142150 0 0 17 old");
        String kept = "BEGIN:VCALENDAR BEGIN:VEVENT " + BINS.replace('#', '0') + " END:VEVENT END:VCALENDAR ";
        lake.originals.put("old", kept.replace(" ", "\r\n"));
        assertEquals("", sync(BINS));
        lake.originals.clear();
        lake.startEpoch();
        assertEquals("bins0", sync(BINS));
    }

    @Test
    void aChangedOccurrenceStaysWithItsSeries() throws IOException {
        sync(CHOIR, CONCERT);
        assertEquals("choir1, choir1", sync(CHOIR, CONCERT + " LOCATION:Church"));
        assertEquals("choir1 cancelled, choir3, choir3", sync(CHOIR + " LOCATION:Hall", CONCERT + " LOCATION:Church"));
    }

    @Test
    void equalAppointmentsAndThoseWithoutAUidAreRecognised() throws IOException {
        String twin = BINS.replace("bins", "twin");
        sync(BINS, twin, CHOIR.replace("UID:choir# ", ""));
        String dropped = sync(BINS, CHOIR);
        lake.startEpoch();
        assertEquals(dropped.equals("bins1 cancelled") ? "none, twin1" : "bins1, none", sync(BINS, CHOIR));
    }
}
