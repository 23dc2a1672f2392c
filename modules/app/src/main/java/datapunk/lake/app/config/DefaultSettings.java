package datapunk.lake.app.config;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The default settings file. The jar has its own copy, because {@code config/lake.properties} is edited by users and
 * may contain passwords.
 */
public final class DefaultSettings {
    private DefaultSettings() {}

    /** The file, with every setting commented out. */
    public static String text() {
        try (InputStream in = Objects.requireNonNull(DefaultSettings.class.getResourceAsStream("lake.properties"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The defaults by key, in the order of the file. An example value in the file is not a default. */
    public static Map<String, String> values() {
        Map<String, String> values = new LinkedHashMap<>();
        text().lines().filter(line -> line.startsWith("#lake.")).forEach(line -> {
            String[] entry = line.substring(1).split("=", 2);
            values.put(entry[0], Setting.of(entry[0]).map(Setting::defaultValue).orElse(entry[1]));
        });
        return values;
    }
}
