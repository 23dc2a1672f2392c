package datapunk.lake.store.share;

import datapunk.lake.bus.store.share.PrivacyZone;
import datapunk.lake.bus.store.share.ZoneApi.Centre;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.geo.Geodesy;
import datapunk.lake.geo.privacy.HiddenArea;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.ways.PlaceId;
import io.vertx.sqlclient.Row;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/** Reads the privacy zones of an account: the stored ones, and one for each other home. */
final class ZoneReader {
    private ZoneReader() {}

    /** All zones, homes first. */
    static List<PrivacyZone> read(LakeSnapshot snapshot) {
        Row account = snapshot.rows(ZoneReader.class, "zone_homes").iterator().next();
        String secret = account.getString(0);
        List<Centre> homes = readHomes(account);
        List<PrivacyZone> zones = new ArrayList<>();
        for (Row row : snapshot.rows(ZoneReader.class, "zones")) {
            double lon = row.getDouble("lon");
            double lat = row.getDouble("lat");
            int radius = row.getInteger("radius");
            boolean isHome = row.getBoolean("home");
            zones.add(new PrivacyZone(
                    row.getUUID("id"),
                    row.getString("name"),
                    lon,
                    lat,
                    radius,
                    isHome,
                    row.getBoolean("enabled"),
                    !isHome || homes.stream().noneMatch(home -> isAt(home, lon, lat)),
                    hide(lon, lat, radius, secret)));
        }
        for (Centre home : homes) {
            if (zones.stream().noneMatch(zone -> zone.home() && isAt(home, zone.lon(), zone.lat()))) {
                zones.add(createDefault(home, secret));
            }
        }
        zones.sort(Comparator.comparing(zone -> !zone.home()));
        return zones;
    }

    /** The areas that hide some places, each as the smallest zone would. */
    static List<HiddenArea> surround(LakeSnapshot snapshot, List<String> places) {
        if (places.isEmpty()) {
            return List.of();
        }
        String secret = snapshot.rows(ZoneReader.class, "zone_homes").getFirst().getString(0);
        return places.stream()
                .map(place -> PlaceId.position(PlaceId.cell(place)))
                .map(middle -> hide(middle[0], middle[1], PrivacyZone.MIN_RADIUS, secret))
                .toList();
    }

    private static HiddenArea hide(double lon, double lat, int radius, String secret) {
        return HiddenArea.around(lon, lat, radius, secret, Gazetteer.load().isInTown(lon, lat));
    }

    private static List<Centre> readHomes(Row account) {
        List<Centre> homes = new ArrayList<>();
        for (String place : account.getArrayOfStrings(1)) {
            double[] middle = PlaceId.position(PlaceId.cell(place));
            homes.add(new Centre(Math.round(middle[0] * 1e7) / 1e7, Math.round(middle[1] * 1e7) / 1e7));
        }
        Integer[] named = account.getArrayOfIntegers(2);
        for (int i = 0; i < named.length; i += 2) {
            homes.add(new Centre(named[i] / 1e7, named[i + 1] / 1e7));
        }
        return homes;
    }

    private static boolean isAt(Centre home, double lon, double lat) {
        return Geodesy.distanceMetres(home.lon(), home.lat(), lon, lat) <= PrivacyZone.SAME_HOME;
    }

    private static PrivacyZone createDefault(Centre home, String secret) {
        UUID id =
                UUID.nameUUIDFromBytes((secret + " " + home.lon() + " " + home.lat()).getBytes(StandardCharsets.UTF_8));
        int radius = PrivacyZone.MIN_RADIUS;
        HiddenArea area = hide(home.lon(), home.lat(), radius, secret);
        return new PrivacyZone(id, "", home.lon(), home.lat(), radius, true, true, false, area);
    }
}
