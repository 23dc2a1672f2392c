package datapunk.lake.model.live;

import java.text.Normalizer;
import java.util.Locale;
import java.util.Set;

/** Makes readable IDs from names, for URLs and MQTT topics. */
public final class Slugs {
    private static final int MAX_LENGTH = 32;

    private Slugs() {}

    /** Lower-case letters, digits and hyphens; the fallback if the name has none of these. */
    public static String of(String name, String fallback) {
        String plain = Normalizer.normalize(name, Normalizer.Form.NFKD)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[\\p{M}'’]", "")
                .replaceAll("[^a-z0-9]+", "-");
        String id = plain.substring(0, Math.min(plain.length(), MAX_LENGTH)).replaceAll("^-|-$", "");
        return id.isEmpty() ? fallback : id;
    }

    /** The slug itself if it is free, and otherwise with the lowest free number from 2. */
    public static String makeUnique(String slug, Set<String> taken) {
        String id = slug;
        for (int n = 2; taken.contains(id); n++) {
            id = slug + "-" + n;
        }
        return id;
    }
}
