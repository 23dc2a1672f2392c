package datapunk.lake.bench.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class LongContentTest {
    private static String grown(String name, String sample) {
        byte[] grown = LongContent.of(name, sample.getBytes(StandardCharsets.UTF_8), sample.length() + 1);
        return new String(grown, StandardCharsets.UTF_8);
    }

    @Test
    void theRecordsOfASampleAreRepeatedAndWhatIsAroundThemIsNot() {
        assertEquals(
                "{\"a\":[\"x\"],\"b\":[{\"c\":1},{\"c\":2},{\"c\":1},{\"c\":2}]}",
                grown("f.json", "{\"a\":[\"x\"],\"b\":[{\"c\":1},{\"c\":2}]}"));
        assertEquals(
                "<a><trkpt>1</trkpt><trkpt>1</trkpt><trkpt>2</trkpt></a>",
                grown("f.gpx", "<a><trkpt>1</trkpt><trkpt>2</trkpt></a>"));
        assertEquals("h,i\n1,2\n1,2\n", grown("f.csv", "h,i\n1,2\n"));
        assertEquals(
                "H:1<STMTTRNRS><STMTTRN>1</STMTTRN><STMTTRN>1</STMTTRN></STMTTRNRS>",
                grown("ofx.ofx", "H:1<STMTTRNRS><STMTTRN>1</STMTTRN></STMTTRNRS>"));
        assertEquals("BEGIN\nEND\nBEGIN\nEND\n", grown("f.ics", "BEGIN\nEND\n"));
    }
}
