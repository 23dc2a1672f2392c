package datapunk.lake.app.output;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

class SearchPrinterTest {
    private static final JsonObject PAGE = new JsonObject("""
            {"results":[{"id":"a1","kind":"web_visit","date":null,"town":"Tokyo","country":"JP",
              "title":"🍜 Ramen","title_highlights":[[3,8]],
              "snippet":"ramen\\n\\u001b[2J ramen!","highlights":[[0,5],[11,16]]}],
             "next":"n2","total":1200,"counts":{"kinds":{"message":1,"web_visit":1199}},
             "filters":[{"type":"place","value":"Tokyo"}],"corrections":[{"word":"rmen","suggestion":"ramen"}],
             "indexing":false}""");

    private static String print(boolean terminal) {
        var bytes = new ByteArrayOutputStream();
        var out = new Terminal(new PrintStream(bytes, true, StandardCharsets.UTF_8), terminal);
        new SearchPrinter(out, ZoneOffset.UTC).results(PAGE);
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @Test
    void aPageSaysHowTheQueryWasUnderstoodAndHowToContinue() {
        assertEquals(
                List.of(
                        "web visit · Tokyo, JP",
                        "  🍜 Ramen",
                        "  ramen ?[2J ramen!",
                        "  ID a1",
                        "",
                        "1 of 1,200 results (web visit 1,199, message 1).",
                        "Filtered by place Tokyo. To search for those words instead, add --no-parse.",
                        "Searched for \"ramen\" instead of \"rmen\".",
                        "For the next page, add: --after=n2"),
                print(false).lines().toList());
    }

    @Test
    void aTerminalGetsMatchesInBoldButNoImportedEscapes() {
        String text = print(true);
        assertTrue(text.contains("  🍜 \033[1mRamen\033[22m"), text);
        assertTrue(text.contains("  \033[1mramen\033[22m ?[2J \033[1mramen\033[22m!"), text);
        assertFalse(text.contains("\033[2J"), text);
    }
}
