package datapunk.lake.store.share;

import datapunk.lake.bus.store.share.PrivacyZone;
import datapunk.lake.geo.Geodesy;
import datapunk.lake.store.ways.PlaceId;
import java.util.List;
import java.util.Optional;

/**
 * Somewhere that the user has slept. Positions drift indoors, so the timeline can have several places for one bed.
 *
 * @param parts those places; the first one is the most central, and stands for all
 */
record SleepingPlace(List<Part> parts) {
    /**
     * A place of the timeline.
     *
     * @param lon 1e-7 degrees, like {@code lat}
     * @param label what its owner sees as its name
     * @param nights days since 1970
     */
    record Part(int lon, int lat, Optional<String> label, List<Integer> nights) {
        String id() {
            return PlaceId.of(lon, lat);
        }

        double measureDistance(double toLon, double toLat) {
            return Geodesy.distanceMetres(lon / 1e7, lat / 1e7, toLon, toLat);
        }
    }

    Part centre() {
        return parts.getFirst();
    }

    /** The nights at all of its parts, in order. */
    int[] listNights() {
        return parts.stream()
                .flatMap(part -> part.nights().stream())
                .mapToInt(Integer::intValue)
                .distinct()
                .sorted()
                .toArray();
    }

    /** Whether a list of IDs names it. Any part counts, because new nights can make another one the centre. */
    boolean isAmong(List<String> ids) {
        return parts.stream().anyMatch(part -> ids.contains(part.id()));
    }

    /**
     * Whether a zone decides on it instead, so that turning the zone off shows it. An area of its own could also bulge
     * out of that of a larger zone, and so point at the place.
     */
    boolean belongsTo(PrivacyZone zone) {
        double metres = centre().measureDistance(zone.lon(), zone.lat());
        return metres <= PrivacyZone.SAME_HOME || (zone.enabled() && metres + PrivacyZone.MIN_RADIUS <= zone.radius());
    }
}
