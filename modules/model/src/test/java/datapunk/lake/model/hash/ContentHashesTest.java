package datapunk.lake.model.hash;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ContentHashesTest {
    private static final ContentHashes HASHES =
            new ContentHashes(new UUID(-1, 2), List.of(new UUID(3, 4), new UUID(5, -6)));

    private static Optional<ContentHashes> find(String value) {
        return ContentHashes.find("{\"content hashes\":" + value + ",\"tags\":[\"a\"]}");
    }

    @Test
    void theyAreFoundAsWrittenAndAsPostgresPrintsThem() {
        assertEquals(Optional.of(HASHES), find(HASHES.toJson()));
        assertEquals(Optional.of(HASHES), find(" " + HASHES.toJson().replace(",", ", ")));
    }

    @Test
    void anyOtherValueIsIgnored() {
        String json = HASHES.toJson();
        String familyAlone = new ContentHashes(HASHES.family(), List.of()).toJson();
        for (String value : List.of(
                "1", "[]", "\"]\"", familyAlone, "[" + json + "]", json.replace('3', 'g'), json.replace("x0", "x"))) {
            assertEquals(Optional.empty(), find(value), value);
        }
        assertEquals(Optional.empty(), ContentHashes.find("{\"content hashes\":1}"));
    }
}
