package datapunk.lake.mcp.tool;

import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.vitals.VitalQuestions;
import datapunk.lake.model.kind.KindGroup;
import io.vertx.core.json.JsonObject;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/** Reads nights, and gives the figures that the Health page has for them. */
final class SleepFigures {
    private SleepFigures() {}

    /** The nights and naps that end on some dates: in this zone, else in local time if the key may read places. */
    static List<JsonObject> read(LakeView view, Period dates, Optional<ZoneId> zone) {
        boolean followsUser = zone.isEmpty() && view.allows(KindGroup.PLACES);
        var question = new VitalQuestions.Sleep(
                view.owner(), dates, zone.orElse(Arguments.UTC).getId(), followsUser);
        return Results.objects(view.query(question), "nights");
    }

    /** The seconds of some nights by phase, without those that are zero. */
    static JsonObject describe(List<JsonObject> nights) {
        var figures = new JsonObject();
        for (String phase : List.of("asleep", "light", "deep", "rem", "awake")) {
            putSeconds(figures, phase + "_seconds", sum(nights, phase));
        }
        putSeconds(figures, "in_bed_only_seconds", sum(nights, "counted") - sum(nights, "asleep"));
        return figures;
    }

    static double sum(List<JsonObject> nights, String field) {
        return nights.stream().mapToDouble(night -> night.getDouble(field)).sum();
    }

    private static void putSeconds(JsonObject figures, String name, double seconds) {
        if (Math.round(seconds) > 0) {
            figures.put(name, Math.round(seconds));
        }
    }
}
