package datapunk.lake.web.streets;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.LockFile;
import datapunk.lake.bus.Seen;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/**
 * The tile server that the owner has set, in a file beside the street maps. So all processes on a data folder see it at
 * once. Blocks; for worker threads.
 */
final class TileServerFile {
    private final Path file;

    /** @param folder the folder of street maps */
    TileServerFile(Path folder) {
        this.file = folder.resolve("tile-server.json");
    }

    /** The tile server, if one is set and the file can be understood. */
    Optional<TileServer> read() throws IOException {
        try {
            var json = new JsonObject(Buffer.buffer(Files.readAllBytes(file)));
            return Optional.of(new TileServer(json.getString("url", ""), json.getString("attribution", "")));
        } catch (NoSuchFileException | DecodeException | ClassCastException | FaultException e) {
            return Optional.empty();
        }
    }

    /** Compares only what every account may know, because the address may hold a key. */
    void write(TileServer server, Seen seen) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        Path next = file.resolveSibling(".tile-server.json");
        var json = new JsonObject().put("url", server.url()).put("attribution", server.attribution());
        LockFile.change(file, () -> {
            JsonObject stored =
                    read().map(TileServerFile::identify).orElseGet(() -> JsonObject.of("host", "", "tiles", ""));
            seen.check(stored, identify(server));
            Files.writeString(next, json.encodePrettily());
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        });
    }

    private static JsonObject identify(TileServer server) {
        return JsonObject.of("host", server.host(), "tiles", server.json(false).getString("tiles"));
    }

    void delete() throws IOException {
        Files.deleteIfExists(file);
    }
}
