package datapunk.lake.app.client;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.LocalDate;
import java.time.ZoneId;

/** Requests what a day has besides its timeline. {@code zone} applies if the user's time zone is unknown. */
public record DayClient(LakeClient lake, LocalDate date, ZoneId zone) {
    /** The health series that have a value on the day. */
    public JsonArray health() {
        return get("/api/vitals/series?from=" + date + "&to=" + date.plusDays(1))
                .getJsonArray("series");
    }

    /** The photos, emails, workouts and other entries of the day. */
    public JsonArray entries() {
        return get("/api/entries?from=" + date.atStartOfDay(zone).toInstant() + "&to="
                        + date.plusDays(1).atStartOfDay(zone).toInstant())
                .getJsonArray("entries");
    }

    /** The API accepts only named zones, and a system can be set to a bare offset. */
    private JsonObject get(String path) {
        String name = ZoneId.getAvailableZoneIds().contains(zone.getId()) ? zone.getId() : "UTC";
        return lake.send("GET", path + "&zone=" + LakeClient.encoded(name), null);
    }
}
