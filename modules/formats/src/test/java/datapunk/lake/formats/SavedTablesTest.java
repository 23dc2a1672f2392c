package datapunk.lake.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.chat.ChatFiles;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Exports that a spreadsheet has saved. */
final class SavedTablesTest {
    private static final String WRITTEN = "21 Apr 2025, 19:42";

    private static CollectingSink read(String name, String text) {
        var head = new ContentHead(text.getBytes(StandardCharsets.UTF_8)).named(name);
        return ChatFiles.read(FormatReaders.standard().find(head).orElseThrow(), name, text, ReadOptions.NONE);
    }

    private static CollectingSink readScrobble(String uts, String written) {
        return read(
                "a.csv", "uts,utc_time,artist,album,track\n\"%s\",\"%s\",Mira,Camino,Sierra\n".formatted(uts, written));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Title,Date\nNight Ferry,4/21/25\n",
                "Profile Name,Start Time,Duration,Title\nSam,2025-04-21 19:42:10,00:10:00,Night Ferry\n",
                "uts,artist,album,track\n1745264530,Mira,Camino,Sierra\n",
                "Mira,Camino,Sierra,21 Apr 2025 19:42\n",
                "Activity ID,Activity Date,Activity Type\n1,2025-04-21 19:42:10,Run\n"
            })
    void aTitleAndAnEmptyColumnChangeNothing(String table) {
        Set<String> expected = ChatFiles.identities(read("a.csv", table));
        CollectingSink saved = read("a.csv", ("My history\n\n" + table).replace("\n", ",\n"));
        assertEquals(1, expected.size());
        assertEquals(expected, ChatFiles.identities(saved));
        assertTrue(saved.assumptions.contains("Title rows above the table were left out."));
    }

    @Test
    void aNetflixHistoryUnderItsOwnNameKeepsAddedColumns() {
        CollectingSink sink = read("NetflixViewingHistory (1).csv", "Title,Date,Remarks\nNight Ferry,4/21/25,good\n");
        assertEquals(List.of("good"), ChatFiles.attribute(sink, "Remarks"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.745264530E+09", "1,745,264,530", "1.745.264.530", "1 745 264 530"})
    void aReformattedUnixTimeGivesTheSameScrobble(String uts) {
        assertEquals(
                ChatFiles.identities(readScrobble("1745264530", WRITTEN)),
                ChatFiles.identities(readScrobble(uts, WRITTEN)));
    }

    @ParameterizedTest
    @CsvSource({"1.75E+09, time-invalid uts", "'', time-missing uts"})
    void aLostUnixTimeIsReplacedByTheWrittenOne(String uts, String rejection) {
        CollectingSink sink = readScrobble(uts, WRITTEN);
        assertEquals(List.of("2025-04-21T19:42:00Z"), ChatFiles.times(sink));
        assertEquals("lastfm.minutes", sink.items().getFirst().feed().name());
        assertEquals(1, sink.assumptions.size());
        assertEquals(List.of(rejection), readScrobble(uts, "").reasons());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Title,Date,Remarks | resembles a Netflix viewing history, but has other columns
        Profile Name,Start Time,Title | viewing activity, but lacks these columns: Duration.
        artist,uts,track | Last.fm history, but lacks these columns: album.
        what,when,why | import the original file
        """)
    void aRefusalNamesTheFormatThatATableResembles(String header, String advice) {
        byte[] table = (header + "\nA,4/21/25,B\n").getBytes(StandardCharsets.UTF_8);
        String outcome = RecordingVisitor.of(table).outcome("in.bin").toString();
        assertTrue(outcome.contains(advice), outcome);
    }
}
