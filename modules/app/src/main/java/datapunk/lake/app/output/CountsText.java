package datapunk.lake.app.output;

import datapunk.lake.model.kind.RecordNoun;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;

/** Puts the counts of a response into words. */
public final class CountsText {
    private CountsText() {}

    /** Returns phrases such as "6 photos", the most telling first. */
    public static List<String> list(JsonObject counts) {
        return Stream.of(RecordNoun.values())
                .filter(noun -> counts.containsKey(noun.code()))
                .map(noun -> {
                    long count = counts.getLong(noun.code());
                    return TextFormat.number(count) + " " + noun.text(count);
                })
                .toList();
    }

    /** Returns a list such as "6 photos, 1 document", which is empty if there are no records. */
    static String describe(JsonObject counts) {
        return String.join(", ", list(counts));
    }
}
