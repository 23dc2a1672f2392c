package datapunk.lake.web.streets;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The maps that have the names of streets and venues. The most detailed file comes first. */
record NameSources(Path folder, List<StreetMap> files, Optional<TileServer> server) {
    /** Lower zooms lack most names. Every vector tile server has this one. */
    static final int ZOOM = 14;

    /** Reads what is installed in the folder of street maps. */
    static Future<NameSources> read(Vertx vertx, Path folder) {
        return vertx.executeBlocking(() -> read(folder), false).map(Objects::requireNonNull);
    }

    private static NameSources read(Path folder) throws IOException {
        List<StreetMap> files = new StreetMapFolder(folder)
                .list().stream()
                        .filter(file -> chooseZoom(file) >= ZOOM)
                        .sorted(Comparator.comparingInt(NameSources::chooseZoom).reversed())
                        .toList();
        return new NameSources(folder, files, new TileServerFile(folder).read().filter(set -> !set.isRaster()));
    }

    /** Neither schema adds names beyond zoom 16. */
    static int chooseZoom(StreetMap file) {
        return file.content().map(content -> Math.min(16, content.maxZoom())).orElse(0);
    }

    /** Leaves out the tile server unless it has this host. */
    NameSources allow(String host) {
        return new NameSources(folder, files, server.filter(set -> set.host().equals(host)));
    }

    boolean isEmpty() {
        return files.isEmpty() && server.isEmpty();
    }

    /** Returns a text that changes with the maps. */
    String computeVersion() {
        List<String> names =
                files.stream().map(file -> file.name() + file.bytes()).toList();
        return Integer.toHexString((names + server.map(TileServer::url).orElse("")).hashCode());
    }
}
