package datapunk.lake.app.client;

import datapunk.lake.bus.Fault;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Finds the album that a user has named in a command. */
public final class AlbumNames {
    private AlbumNames() {}

    /** An ID outranks a name, so that each of two albums with the same name can be chosen. */
    public static String findId(List<JsonObject> albums, String given) {
        if (albums.stream().anyMatch(album -> album.getString("id").equals(given))) {
            return given;
        }
        List<JsonObject> named = albums.stream()
                .filter(album -> album.getString("title").equalsIgnoreCase(given))
                .toList();
        if (named.size() != 1) {
            String problem = named.isEmpty() ? "Album not found." : "Several albums have this name, so use an ID.";
            throw Fault.user("album-unknown", problem + " List them with: " + CommandName.with("edit album"))
                    .exception();
        }
        return named.getFirst().getString("id");
    }
}
