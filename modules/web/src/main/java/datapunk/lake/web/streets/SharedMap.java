package datapunk.lake.web.streets;

import datapunk.lake.bus.store.Area;
import datapunk.lake.web.streets.StreetMap.Content;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The street map of one share link. Files that do not intersect its bounds are no part of it, so that it says nothing
 * about the other areas for which there are maps.
 *
 * @param bounds what the link shows
 * @param files the most detailed first
 * @param server has the tiles that no file has. If it has raster tiles, there are no files.
 */
record SharedMap(Area.Box bounds, List<MapFile> files, Optional<TileServer> server) {
    private static final int VECTOR_SERVER_ZOOM = 14;
    private static final int RASTER_SERVER_ZOOM = 19;

    /** The tiles around the bounds that fill a screen. Raster tiles are drawn half as large. */
    private static final int VECTOR_MARGIN = 2;

    private static final int RASTER_MARGIN = 4;

    /** A file that can be shown. */
    record MapFile(String name, Content content) {}

    /** Chooses among the installed maps. Raster tiles cannot be mixed with files, so one must cover all to win. */
    static Optional<SharedMap> of(Area.Box bounds, List<StreetMap> installed, Optional<TileServer> server) {
        List<MapFile> files = installed.stream()
                .flatMap(map -> map.content().map(content -> new MapFile(map.name(), content)).stream())
                .filter(file -> intersects(file.content().box(), bounds))
                .sorted(Comparator.comparingInt(file -> -file.content().maxZoom()))
                .toList();
        if (server.filter(TileServer::isRaster).isEmpty()) {
            return files.isEmpty() && server.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new SharedMap(bounds, files, server));
        }
        return Optional.of(
                files.stream().anyMatch(file -> covers(file.content().box(), bounds))
                        ? new SharedMap(bounds, files, Optional.empty())
                        : new SharedMap(bounds, List.of(), server));
    }

    /** Only {@code shared} may cross the antimeridian. */
    private static boolean intersects(Area.Box file, Area.Box shared) {
        boolean reachesWest = file.east() >= shared.west();
        boolean reachesEast = file.west() <= shared.east();
        return (shared.west() > shared.east() ? reachesWest || reachesEast : reachesWest && reachesEast)
                && file.north() >= shared.south()
                && file.south() <= shared.north();
    }

    private static boolean covers(Area.Box file, Area.Box shared) {
        boolean crosses = shared.west() > shared.east();
        return file.west() <= (crosses ? -180 : shared.west())
                && file.east() >= (crosses ? 180 : shared.east())
                && file.south() <= shared.south()
                && file.north() >= shared.north();
    }

    /** Whether a visitor may have a tile. */
    boolean allows(TileAddress tile) {
        return tile.z() >= PmtilesHeader.FIRST_STREET_ZOOM
                && tile.z() <= maxZoom()
                && tile.isNear(bounds, isRaster() ? RASTER_MARGIN : VECTOR_MARGIN);
    }

    /** The tile server, unless the zoom is one that only a file has. */
    Optional<TileServer> serverFor(TileAddress tile) {
        return server.filter(_ -> tile.z() <= serverZoom());
    }

    private boolean isRaster() {
        return server.filter(TileServer::isRaster).isPresent();
    }

    private int serverZoom() {
        return server.map(set -> set.isRaster() ? RASTER_SERVER_ZOOM : VECTOR_SERVER_ZOOM)
                .orElse(0);
    }

    private int maxZoom() {
        return Math.max(
                serverZoom(), files.isEmpty() ? 0 : files.getFirst().content().maxZoom());
    }

    /** As {@code GET /api/shared/map} shows it: no name, bounds or host. */
    JsonObject json() {
        String attribution = Stream.concat(
                        files.stream().map(file -> file.content().attribution()),
                        server.map(TileServer::attribution).stream())
                .filter(text -> !text.isEmpty())
                .distinct()
                .collect(Collectors.joining(", "));
        return JsonObject.of(
                "kind", isRaster() ? "raster" : "vector", "max_zoom", maxZoom(), "attribution", attribution);
    }
}
