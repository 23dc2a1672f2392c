package datapunk.lake.timeline.move;

import java.util.Locale;
import java.util.Optional;

/**
 * A travel mode as a source reports it.
 *
 * @param detail the vehicle or activity within the mode, such as {@code subway}; empty if there is none
 */
public record ReportedMode(TravelMode mode, String detail) {
    /** The mode for a source's word: a mode's code, a detail, or one of Google's, such as {@code IN_SUBWAY}. */
    public static Optional<ReportedMode> ofWord(String word) {
        String name = word.toLowerCase(Locale.ROOT).replace(' ', '_').replaceFirst("^(in|on)_", "");
        return switch (name) {
            case "walk", "walking", "foot", "walking_nordic", "snowshoeing" -> of(TravelMode.WALK, "");
            case "hiking", "wheelchair" -> of(TravelMode.WALK, name);
            case "run", "running" -> of(TravelMode.RUN, "");
            case "cycle", "cycling", "bicycle" -> of(TravelMode.CYCLE, "");
            case "e_bike", "scooter" -> of(TravelMode.CYCLE, name);
            case "car", "passenger_vehicle", "vehicle", "road_vehicle", "four_wheeler_vehicle" ->
                of(TravelMode.CAR, "");
            case "taxi" -> of(TravelMode.CAR, name);
            case "motorcycle", "motorcycling" -> of(TravelMode.CAR, "motorcycle");
            case "bus" -> of(TravelMode.BUS, "");
            case "train", "rail_vehicle" -> of(TravelMode.TRAIN, "");
            case "subway", "tram", "light_rail", "funicular", "cable_car" -> of(TravelMode.TRAIN, name);
            case "cablecar", "gondola_lift" -> of(TravelMode.TRAIN, "cable_car");
            case "ferry" -> of(TravelMode.FERRY, "");
            case "boat", "boating", "sailing", "kayaking", "rowing" -> of(TravelMode.FERRY, "boat");
            case "plane", "flying" -> of(TravelMode.PLANE, "");
            default -> Optional.empty();
        };
    }

    private static Optional<ReportedMode> of(TravelMode mode, String detail) {
        return Optional.of(new ReportedMode(mode, detail));
    }
}
