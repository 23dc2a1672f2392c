package datapunk.lake.formats.json;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.formats.ContentHead;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JsonOutlineTest {

    private static JsonOutline of(String text) {
        return JsonOutline.of(new ContentHead(text.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void onlyNamesAtTheTopLevelCount() {
        assertEquals(
                new JsonOutline(JsonOutline.Root.OBJECT, Set.of("a", "d")),
                of("\uFEFF \n{\"a\":[{\"b\":{\"c\":1}}],\"d\":\"timelineObjects\""));
        assertEquals(
                new JsonOutline(JsonOutline.Root.ARRAY, Set.of("a", "b")),
                of("[[{\"x\":1}],{\"a\":{\"c\":1}},{\"b\":{"));
    }

    @Test
    void namesAreFoundInAnyScriptAndNumber() {
        for (int others : new int[] {0, 20, 100}) {
            String text = "{" + "\"x\":\"密\\\"\",".repeat(others) + "\"größe\":[{\"é\":1}],\"size\":2}";
            JsonOutline outline = of(text);
            assertEquals(
                    List.of("größe", "size"),
                    Stream.of("größe", "grÃ¶Ã\u009fe", "siz", "size", "sizes", "é")
                            .filter(outline::hasAny)
                            .toList());
            var head = new ContentHead(text.getBytes(StandardCharsets.UTF_8));
            assertEquals(Set.of("é"), JsonOutline.ofArray(head, "größe").names());
        }
    }

    @Test
    void textThatIsNotJsonHasNoNames() {
        assertEquals(new JsonOutline(JsonOutline.Root.OTHER, Set.of()), of("<html>"));
        assertEquals(new JsonOutline(JsonOutline.Root.OBJECT, Set.of()), of("{not json}"));
        assertEquals(new JsonOutline(JsonOutline.Root.OTHER, Set.of()), of(""));
    }
}
