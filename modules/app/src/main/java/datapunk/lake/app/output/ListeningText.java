package datapunk.lake.app.output;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** What {@code lake listening} prints. */
public final class ListeningText {
    private static final int NAME_WIDTH = 60;

    private ListeningText() {}

    /** The totals and lists of {@code /api/listening}. */
    public static List<String> lines(JsonObject listening) {
        long plays = listening.getLong("plays");
        long skipped = listening.getLong("skipped");
        if (plays + skipped == 0) {
            return List.of("No plays found. Import your history from Spotify, Last.fm, ListenBrainz or YouTube Music.");
        }
        List<String> lines = new ArrayList<>();
        String time = listening.getLong("plays_without_length") > 0 ? ", at least " : ", ";
        long seconds = listening.getLong("seconds");
        lines.add(TextFormat.number(plays, "play")
                + (seconds > 0 ? time + DayText.hoursAndMinutes((double) seconds) : "")
                + (skipped > 0
                        ? ". Not counted: " + TextFormat.number(skipped, "play") + " of under 30 seconds."
                        : "."));
        addList(lines, listening, "artists", "Artists");
        addList(lines, listening, "tracks", "Tracks");
        addList(lines, listening, "shows", "Podcasts and audiobooks");
        return Collections.unmodifiableList(lines);
    }

    private static void addList(List<String> lines, JsonObject listening, String list, String heading) {
        List<JsonObject> rows = listening.getJsonArray(list).stream()
                .map(JsonObject.class::cast)
                .toList();
        if (rows.isEmpty()) {
            return;
        }
        lines.addAll(List.of("", heading + " (" + TextFormat.number(listening.getLong("total_" + list)) + ")"));
        for (JsonObject row : rows) {
            String name = row.getString("name") + (row.containsKey("artist") ? ", " + row.getString("artist") : "");
            lines.add(String.format(
                    Locale.ROOT,
                    "  %6s  %s",
                    TextFormat.number(row.getLong("plays")),
                    TextFormat.line(name, NAME_WIDTH)));
        }
    }
}
