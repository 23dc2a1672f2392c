package datapunk.lake.app.cli.edit;

import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.output.EditText;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What {@code lake day} shows below the timeline: the notes on the day, its trip and its places, and its outliers. */
public record DayEdits(List<JsonObject> notes, List<JsonObject> outliers, ZoneId zone) {

    /**
     * Loads them.
     *
     * @param diary the response of {@code /api/diary} for that day
     */
    public static DayEdits of(LakeClient lake, LocalDate date, JsonObject diary) {
        var client = new EditClient(lake);
        Optional<JsonObject> day =
                EditClient.objects(diary.getJsonArray("diary")).findFirst();
        Set<String> places = day.stream()
                .flatMap(d -> EditClient.objects(d.getJsonArray("stays")))
                .map(stay -> stay.getJsonObject("place").getString("id"))
                .collect(Collectors.toSet());
        List<JsonObject> notes = client
                .during("notes", date.toString(), date.plusDays(1).toString())
                .stream()
                .filter(note -> !note.getString("subject").equals("place")
                        || places.contains(
                                note.getJsonObject("place", JsonObject.of()).getString("id", "")))
                .toList();
        ZoneId zone = day.map(d -> ZoneId.of(d.getString("zone")))
                .or(() -> lake.zoneAt(date.atTime(12, 0)))
                .orElseGet(ZoneId::systemDefault);
        String start = day.map(d -> d.getString("start"))
                .orElse(date.atStartOfDay(zone).toInstant().toString());
        String end = day.map(d -> d.getString("end"))
                .orElse(date.plusDays(1).atStartOfDay(zone).toInstant().toString());
        return new DayEdits(notes, client.during("outliers", start, end), zone);
    }

    /** The fields for {@code --json}. */
    public JsonObject json() {
        return JsonObject.of("notes", new JsonArray(notes), "outliers", new JsonArray(outliers));
    }

    /** The lines for people; none if there is nothing. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        if (!outliers.isEmpty()) {
            lines.add("");
            lines.addAll(EditText.outliers(outliers, zone));
        }
        if (!notes.isEmpty()) {
            lines.add("");
            lines.addAll(EditText.notes(notes));
        }
        return lines;
    }
}
