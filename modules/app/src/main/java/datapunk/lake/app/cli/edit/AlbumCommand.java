package datapunk.lake.app.cli.edit;

import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.client.AlbumNames;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.output.TextFormat;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists and changes photo albums. */
@Command(name = "album", description = "List photo albums, or create or change one.")
final class AlbumCommand implements Runnable {
    static final String PHOTOS = "Photo IDs, as shown by search.";

    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @ArgGroup(exclusive = false)
    private @Nullable Change change;

    private static final class Change {
        @Parameters(paramLabel = "ALBUM", description = "Name or ID of the album.")
        private String album = "";

        @ArgGroup(multiplicity = "1")
        private Action action = new Action();
    }

    private static final class Action {
        @Option(names = "--create", description = "Create an empty album with this name.")
        private boolean create;

        @Option(names = "--add", paramLabel = "ID", arity = "1..*", description = "Add photos. " + PHOTOS)
        private @Nullable List<String> added;

        @Option(names = "--remove", paramLabel = "ID", arity = "1..*", description = "Remove photos from it.")
        private @Nullable List<String> removed;

        @Option(names = "--rename", paramLabel = "NAME", description = "Give it another name.")
        private @Nullable String name;

        @Option(names = "--delete", description = "Delete the album. Its photos are kept.")
        private boolean delete;

        JsonObject toCorrection() {
            if (delete) {
                return JsonObject.of("kind", "delete-album");
            }
            if (name != null) {
                return JsonObject.of("kind", "rename-album", "name", name);
            }
            return added != null
                    ? JsonObject.of("kind", "add-to-album", "photos", added)
                    : JsonObject.of("kind", "remove-from-album", "photos", removed);
        }
    }

    @Override
    public void run() {
        try (var lake = options.requireRunning()) {
            var client = new EditClient(lake);
            if (change == null) {
                print(client.listAlbums());
            } else if (change.action.create) {
                var edit = JsonObject.of("kind", "create-album", "name", change.album);
                edit.put("album", UUID.randomUUID().toString());
                EditCommand.report(options, client.add(edit), "Album created.");
            } else {
                JsonObject edit =
                        change.action.toCorrection().put("album", AlbumNames.findId(client.listAlbums(), change.album));
                EditCommand.report(
                        options, client.add(edit), change.action.delete ? "Album deleted." : "Album changed.");
            }
        }
    }

    private void print(List<JsonObject> albums) {
        if (options.json) {
            System.out.println(JsonObject.of("albums", new JsonArray(albums)).encode());
            return;
        }
        options.terminal().say(TextFormat.number(albums.size(), "album"));
        for (JsonObject album : albums) {
            String size = TextFormat.number(album.getLong("count", 0L), "photo");
            if (album.containsKey("ambiguous")) {
                size += ", " + TextFormat.number(album.getLong("ambiguous"), "ambiguous name") + " left out";
            }
            options.terminal()
                    .say("  %s: %s (ID: %s)".formatted(album.getString("title"), size, album.getString("id")));
        }
    }
}
