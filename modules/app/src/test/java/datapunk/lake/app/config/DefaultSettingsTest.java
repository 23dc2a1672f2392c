package datapunk.lake.app.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class DefaultSettingsTest {
    @Test
    void listsEverySettingAndChangesNone() {
        assertTrue(DefaultSettings.values().keySet().containsAll(Setting.keys()));
        assertEquals("", DefaultSettings.values().get("lake.database.url"));
        assertEquals("32m", DefaultSettings.values().get("lake.cache.tiles.bytes"));
        assertTrue(DefaultSettings.text().lines().allMatch(line -> line.isEmpty() || line.startsWith("#")));
    }

    @Test
    void theFileInTheCheckoutHasEveryLineApartFromEditedValues() throws IOException {
        List<String> checkout = withoutValues(Files.readString(Path.of("../../config/lake.properties")));
        assertEquals(
                List.of(),
                withoutValues(DefaultSettings.text()).stream()
                        .filter(line -> !checkout.contains(line))
                        .toList());
    }

    private static List<String> withoutValues(String file) {
        return file.lines()
                .map(line -> line.replaceFirst("^#?(lake\\.[a-z.]+)\\s*=.*", "$1"))
                .toList();
    }
}
