package datapunk.lake.bench.heavy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class HeavyPageTest {
    @Test
    void everyPageOfTheInterfaceIsMeasured() throws IOException {
        var list = Pattern.compile("const PAGES = \\['(.*)']")
                .matcher(Files.readString(Path.of("../../webroot/src/logic/url.ts")));
        assertTrue(list.find());
        Set<String> missing = new TreeSet<>(List.of(list.group(1).split("', '", -1)));
        HeavyPage.listAll().forEach(page -> missing.remove(page.address().replaceFirst("#/([a-z]+).*", "$1")));
        assertEquals(Set.of("parts"), missing, "Only the gallery of components shows no data.");
    }
}
