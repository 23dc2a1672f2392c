package datapunk.lake.app.output;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Counts what the files of an import contain, by the rules and with the names of the web interface. */
final class RecordCounts {
    private record Noun(String one, String many, List<String> codes) {
        Noun(String one, String code) {
            this(one, one + "s", List.of(code));
        }
    }

    private static final List<Noun> NOUNS = List.of(
            new Noun("point", "fix"),
            new Noun("photo", "media"),
            new Noun("email", "message"),
            new Noun("chat message", "chat"),
            new Noun("call", "call"),
            new Noun("post", "post"),
            new Noun("document", "document"),
            new Noun("note", "note"),
            new Noun("appointment", "event"),
            new Noun("task", "task"),
            new Noun("contact", "contact"),
            new Noun("workout", "workout"),
            new Noun("sleep record", "sleep"),
            new Noun("page or search", "pages and searches", List.of("web_visit", "search")),
            new Noun("song or video", "songs and videos", List.of("watch")),
            new Noun("app activity", "app activities", List.of("app_use")),
            new Noun("purchase", "purchase"),
            new Noun("payment", "payment"),
            new Noun("booking", "booking"),
            new Noun("app installed", "apps installed", List.of("install")),
            new Noun("measurement", "measure"));

    private static final Set<String> SIDECARS = Set.of("google-photos-sidecar", "xmp-sidecar");

    private RecordCounts() {}

    /** Returns a list such as "6 photos, 1 document", which is empty if the files have no records. */
    static String describe(List<JsonObject> files) {
        Map<String, Long> counts = count(files);
        if (counts.getOrDefault("fix", 0L) > 0) {
            counts.remove("activity_sample"); // These are part of the points.
        }
        List<String> named = new ArrayList<>();
        for (Noun noun : NOUNS) {
            long n = noun.codes().stream()
                    .mapToLong(code -> counts.getOrDefault(code, 0L))
                    .sum();
            noun.codes().forEach(counts::remove);
            if (n > 0) {
                named.add(TextFormat.number(n) + " " + (n == 1 ? noun.one() : noun.many()));
            }
        }
        long others = counts.values().stream().mapToLong(Long::longValue).sum();
        if (others > 0) {
            named.add(TextFormat.number(others, named.isEmpty() ? "record" : "other record"));
        }
        return String.join(", ", named);
    }

    /** Sidecars and the copies in albums do not count beside their photos, and a repeated point counts once. */
    private static Map<String, Long> count(List<JsonObject> files) {
        boolean hasPhotos = files.stream()
                .anyMatch(file -> !isSidecar(file) && readObservations(file).getLong("media", 0L) > 0);
        Map<String, Long> counts = new HashMap<>();
        for (JsonObject file : files) {
            JsonObject observations = readObservations(file);
            for (String code : observations.fieldNames()) {
                long n = observations.getLong(code);
                long copies = file.getLong("superseded", 0L);
                long own = switch (code) {
                    case "fix" -> n - file.getLong("repeatedFixes", 0L);
                    case "media" -> hasPhotos && isSidecar(file) ? 0 : n - (copies < n ? copies : 0);
                    default -> n;
                };
                counts.merge(code, own, Long::sum);
            }
        }
        return counts;
    }

    private static boolean isSidecar(JsonObject file) {
        return SIDECARS.contains(file.getString("format", ""));
    }

    private static JsonObject readObservations(JsonObject file) {
        return file.getJsonObject("observations", new JsonObject());
    }
}
