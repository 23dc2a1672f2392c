package datapunk.lake.web.streets;

import datapunk.lake.bus.Fault;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A server whose tiles the owner wants to see.
 *
 * @param url address of a tile with {@code {z}}, {@code {x}} and {@code {y}}; it may hold a secret key
 * @param attribution plain text that must be shown with the map
 */
record TileServer(String url, String attribution) {
    /** The media type of vector tiles. */
    static final String VECTOR = "application/vnd.mapbox-vector-tile";

    private static final int MAX_LENGTH = 2000;
    private static final Pattern FILE = Pattern.compile("[^?#]*\\.(\\w+)(\\?[^#]*)?");
    private static final Map<String, String> TYPES = Map.of(
            "mvt", VECTOR,
            "pbf", VECTOR,
            "png", "image/png",
            "jpg", "image/jpeg",
            "jpeg", "image/jpeg",
            "webp", "image/webp");

    /** Checks an address; fault {@code tile-server-wrong}. */
    TileServer {
        if (!List.of("{z}", "{x}", "{y}").stream().allMatch(url::contains) || url.length() > MAX_LENGTH) {
            throw wrong("must contain {z}, {x} and {y} for zoom, column and row");
        }
        if (!TYPES.containsKey(ending(url))) {
            throw wrong("must end with .mvt or .pbf for vector tiles, or with .png, .jpg or .webp for raster tiles");
        }
        URI first = uri(url, 0, 0, 0);
        String scheme = String.valueOf(first.getScheme()).toLowerCase(Locale.ROOT);
        if (!List.of("http", "https").contains(scheme) || first.getHost() == null || first.getUserInfo() != null) {
            throw wrong("must start with https:// or http:// and a host name, without a password");
        }
    }

    private static String ending(String url) {
        Matcher file = FILE.matcher(url);
        return file.matches() ? file.group(1).toLowerCase(Locale.ROOT) : "";
    }

    private static URI uri(String url, int z, int x, int y) {
        String filled = url.replace("{z}", "" + z).replace("{x}", "" + x).replace("{y}", "" + y);
        try {
            return URI.create(filled);
        } catch (IllegalArgumentException e) {
            throw wrong("contains invalid characters, or placeholders other than {z}, {x} and {y}");
        }
    }

    private static RuntimeException wrong(String sentence) {
        return Fault.user(
                        "tile-server-wrong",
                        "The URL " + sentence + ". Example: https://tiles.example.org/{z}/{x}/{y}.mvt.")
                .exception();
    }

    /** The address of one tile. */
    URI tile(int z, int x, int y) {
        return uri(url, z, x, y);
    }

    String host() {
        return tile(0, 0, 0).getHost();
    }

    /** Media type of its tiles. */
    String type() {
        return TYPES.getOrDefault(ending(url), "");
    }

    boolean isRaster() {
        return !type().equals(VECTOR);
    }

    /** As {@code GET /api/maps} shows it. @param whole whether to show the address, which may hold a secret key */
    JsonObject json(boolean whole) {
        // Browsers keep tiles for a day, but not those of the server before.
        String version = Integer.toHexString(url.hashCode());
        var json = new JsonObject()
                .put("host", host())
                .put("kind", isRaster() ? "raster" : "vector")
                .put("tiles", "/api/tile-server/{z}/{x}/{y}?v=" + version)
                .put("attribution", attribution);
        return whole ? json.put("url", url) : json;
    }
}
