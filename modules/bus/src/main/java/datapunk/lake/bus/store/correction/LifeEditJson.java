package datapunk.lake.bus.store.correction;

import datapunk.lake.model.correction.Correction.AddTrip;
import datapunk.lake.model.correction.Correction.DismissHome;
import datapunk.lake.model.correction.Correction.DismissTrip;
import datapunk.lake.model.correction.Correction.LifeEdit;
import datapunk.lake.model.correction.Correction.MergeTrips;
import datapunk.lake.model.correction.Correction.NameTrip;
import datapunk.lake.model.correction.Correction.SetHome;
import datapunk.lake.model.correction.DateRange;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/** Reads and writes the corrections of homes and trips. */
final class LifeEditJson {
    private LifeEditJson() {}

    static JsonObject write(LifeEdit edit) {
        JsonObject json = JsonObject.of(
                "first_day",
                edit.days().first().toString(),
                "last_day",
                edit.days().last().toString());
        return switch (edit) {
            case SetHome home -> writeHome(json.put("kind", "set-home"), home.lon(), home.lat());
            case DismissHome home -> {
                json.getMap().remove("first_day", DateRange.ALWAYS.first().toString());
                yield writeHome(json.put("kind", "dismiss-home"), home.lon(), home.lat());
            }
            case NameTrip trip -> json.put("kind", "name-trip").put("name", trip.name());
            case AddTrip trip when trip.name().isEmpty() -> json.put("kind", "add-trip");
            case AddTrip trip -> json.put("kind", "add-trip").put("name", trip.name());
            case MergeTrips _ -> json.put("kind", "merge-trips");
            case DismissTrip _ -> json.put("kind", "dismiss-trip");
        };
    }

    private static JsonObject writeHome(JsonObject json, int lon, int lat) {
        json.getMap().remove("last_day", DateRange.ALWAYS.last().toString());
        return json.put("lon", lon / 1e7).put("lat", lat / 1e7);
    }

    /** Returns nothing for a correction of another kind. */
    static Optional<LifeEdit> read(JsonObject json) {
        return Optional.ofNullable(
                switch (String.valueOf(json.getValue("kind"))) {
                    case "set-home", "dismiss-home" -> readHome(json);
                    case "name-trip" -> new NameTrip(readDays(json), readName(json));
                    case "add-trip" -> new AddTrip(readDays(json), json.containsKey("name") ? readName(json) : "");
                    case "merge-trips" -> new MergeTrips(readDays(json));
                    case "dismiss-trip" -> new DismissTrip(readDays(json));
                    default -> null;
                });
    }

    private static LifeEdit readHome(JsonObject json) {
        int lon = CorrectionFields.degrees(json, "lon", 180);
        int lat = CorrectionFields.degrees(json, "lat", 90);
        JsonObject defaults = JsonObject.of("last_day", DateRange.ALWAYS.last().toString());
        if (json.getString("kind").equals("set-home")) {
            return new SetHome(readDays(defaults.mergeIn(json)), lon, lat);
        }
        defaults.put("first_day", DateRange.ALWAYS.first().toString());
        return new DismissHome(readDays(defaults.mergeIn(json)), lon, lat);
    }

    private static String readName(JsonObject json) {
        return "".equals(json.getValue("name")) ? "" : CorrectionFields.name(json);
    }

    private static DateRange readDays(JsonObject json) {
        var days = new DateRange(CorrectionFields.date(json, "first_day"), CorrectionFields.date(json, "last_day"));
        if (days.last().isBefore(days.first())) {
            throw CorrectionFields.malformed("last_day must not be before first_day.");
        }
        return days;
    }
}
