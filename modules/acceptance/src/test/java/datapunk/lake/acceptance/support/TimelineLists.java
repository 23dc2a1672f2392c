package datapunk.lake.acceptance.support;

import io.vertx.core.json.JsonObject;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/** The timeline of a small lake, as its API lists it. */
public record TimelineLists(LakeUnderTest lake) {
    public List<JsonObject> list(String name) {
        return list(name, "");
    }

    /** Requests a list. Each further parameter in {@code query} begins with an ampersand. */
    public List<JsonObject> list(String name, String query) {
        return new LakeHttp(lake)
                .json("/api/" + name + "?limit=1000" + query).getJsonArray(name).stream()
                        .map(JsonObject.class::cast)
                        .toList();
    }

    public List<JsonObject> stays() {
        return list("stays");
    }

    public List<JsonObject> moves() {
        return list("moves");
    }

    public List<String> modes() {
        return moves().stream().map(move -> move.getString("mode")).toList();
    }

    public int metres() {
        return moves().stream().mapToInt(move -> move.getInteger("distance_m")).sum();
    }

    /** Number of UTC days that a stay touches. */
    public long daysWithStays() {
        return stays().stream()
                .flatMap(stay -> day(stay, "start").datesUntil(day(stay, "end").plusDays(1)))
                .distinct()
                .count();
    }

    private static LocalDate day(JsonObject stay, String field) {
        return LocalDate.ofInstant(stay.getInstant(field), ZoneOffset.UTC);
    }
}
