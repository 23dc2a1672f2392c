package datapunk.lake.web.streets;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Where the OpenMapTiles and Protomaps schemas keep streets and venues. */
enum FeatureType {
    STREET(100),
    VENUE(250);

    private static final Pattern NAME = Pattern.compile("\\P{Cc}{1,190}");
    private static final Pattern CATEGORY = Pattern.compile("[a-z0-9_]{1,50}");

    /** Nobody has an address on these. Protomaps calls motorways "highway". */
    private static final Set<String> NOT_STREETS =
            Set.of("motorway", "highway", "motorway_junction", "rail", "transit", "ferry", "aerialway", "aeroway");

    private static final Set<String> NOT_VENUES = Set.of(
            "entrance",
            "subway_entrance",
            "gate",
            "bollard",
            "drinking_water",
            "information",
            "bicycle_parking",
            "bicycle_rental",
            "post_box",
            "artwork",
            "bench",
            "tree");

    /** The subclass of these is a religion or a sport. */
    private static final Set<String> WITHOUT_SUBCLASS = Set.of("place_of_worship", "pitch", "information", "entrance");

    /** How far to look, in metres. */
    final int radius;

    FeatureType(int radius) {
        this.radius = radius;
    }

    /** Reads the features of this type that have a usable name. */
    List<MapFeature> read(byte[] bytes, TileAddress tile) throws IOException {
        List<MapFeature> features = new ArrayList<>();
        Set<String> layers = this == STREET ? Set.of("transportation_name", "roads") : Set.of("poi", "pois");
        VectorTileReader.read(bytes, tile, layers, (tags, segments) -> {
            String name = tags.getOrDefault("name", "").strip();
            String kind = tags.getOrDefault("class", tags.getOrDefault("kind", tags.getOrDefault("pmap:kind", "")));
            String category = WITHOUT_SUBCLASS.contains(kind) ? kind : tags.getOrDefault("subclass", kind);
            boolean isTunnel = tags.containsKey("is_tunnel") || "tunnel".equals(tags.get("brunnel"));
            boolean isExcluded =
                    this == STREET ? isTunnel || NOT_STREETS.contains(kind) : NOT_VENUES.contains(category);
            if (!isExcluded && NAME.matcher(name).matches()) {
                features.add(new MapFeature(name, CATEGORY.matcher(category).matches() ? category : "", segments));
            }
        });
        return features;
    }
}
