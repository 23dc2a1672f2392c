package datapunk.lake.store.share;

import datapunk.lake.bus.store.share.PrivacyZone;
import datapunk.lake.geo.Geodesy;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.ways.PlaceId;
import java.util.List;
import java.util.Optional;

/**
 * A place where the user often sleeps, or which may be a new home. Every link hides it unless its owner shows it.
 *
 * @param lon 1e-7 degrees, like {@code lat}
 * @param name from the user or a source
 */
record SleepingPlace(int lon, int lat, Optional<String> name) {
    /** Those of an account. A place that has a zone is left to that zone, so turning it off shows the place. */
    static List<SleepingPlace> read(LakeSnapshot snapshot, List<PrivacyZone> zones) {
        return snapshot.rows(SleepingPlace.class, "sleeping_places").stream()
                .map(row ->
                        new SleepingPlace(row.getInteger(0), row.getInteger(1), Optional.ofNullable(row.getString(2))))
                .filter(place -> zones.stream().noneMatch(place::belongsTo))
                .toList();
    }

    String id() {
        return PlaceId.of(lon, lat);
    }

    /** An area of its own could bulge out of that of a larger zone, and so point at the place. */
    private boolean belongsTo(PrivacyZone zone) {
        double metres = Geodesy.distanceMetres(zone.lon(), zone.lat(), lon / 1e7, lat / 1e7);
        return metres <= PrivacyZone.SAME_HOME || (zone.enabled() && metres + PrivacyZone.MIN_RADIUS <= zone.radius());
    }
}
