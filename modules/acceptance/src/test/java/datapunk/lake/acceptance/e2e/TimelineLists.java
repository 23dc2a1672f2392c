package datapunk.lake.acceptance.e2e;

import io.vertx.core.json.JsonObject;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/** The timeline of a small lake, as its API lists it. */
record TimelineLists(LakeUnderTest lake) {
    List<JsonObject> list(String name) {
        return list(name, "");
    }

    /** @param query further parameters, each beginning with an ampersand */
    List<JsonObject> list(String name, String query) {
        return new LakeHttp(lake)
                .json("/api/" + name + "?limit=1000" + query).getJsonArray(name).stream()
                        .map(JsonObject.class::cast)
                        .toList();
    }

    List<JsonObject> stays() {
        return list("stays");
    }

    List<JsonObject> moves() {
        return list("moves");
    }

    List<String> modes() {
        return moves().stream().map(move -> move.getString("mode")).toList();
    }

    int metres() {
        return moves().stream().mapToInt(move -> move.getInteger("distance_m")).sum();
    }

    /** Number of UTC days that a stay touches. */
    long daysWithStays() {
        return stays().stream()
                .flatMap(stay -> day(stay, "start").datesUntil(day(stay, "end").plusDays(1)))
                .distinct()
                .count();
    }

    private static LocalDate day(JsonObject stay, String field) {
        return LocalDate.ofInstant(stay.getInstant(field), ZoneOffset.UTC);
    }
}
