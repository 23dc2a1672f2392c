package datapunk.lake.web.api;

import static datapunk.lake.web.request.BodyFields.malformed;

import datapunk.lake.bus.ingest.IngestApi.InputPath;
import datapunk.lake.bus.store.StoreWriteApi.FileOptions;
import datapunk.lake.model.SelectableKind;
import datapunk.lake.objects.bucket.BucketUrl;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.upload.UploadName;
import datapunk.lake.web.upload.Uploads;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The body of POST /api/imports. */
sealed interface ImportRequest {
    /** Kinds that the import leaves out. */
    Set<SelectableKind> without();

    /** How the files are to be read. */
    FileOptions options();

    /** Files or folders of this machine, or objects or prefixes in buckets. @param keep whether to copy single files, if it says so */
    record Paths(List<InputPath> inputs, Optional<Boolean> keep, Set<SelectableKind> without, FileOptions options)
            implements ImportRequest {}

    /** Files that were uploaded earlier. @param keep whether to keep them after the import, if it says so */
    record Uploaded(
            List<Uploads.UploadedFile> files, Optional<Boolean> keep, Set<SelectableKind> without, FileOptions options)
            implements ImportRequest {}

    int MAX_FILES = 10_000;
    String FORM = "Send {\"uploads\": [{\"id\": \"…\"}]} with IDs from POST /api/uploads or, from the server's"
            + " own machine, {\"paths\": [\"/…\"]}.";

    /** Reads a body; fault {@code body-malformed}. */
    static ImportRequest of(@Nullable Buffer body) {
        try {
            var json = BodyFields.read(body, BodyFields.describe(FORM)).json();
            boolean byPath = json.containsKey("paths");
            if (byPath == json.containsKey("uploads")) {
                throw malformed(FORM);
            }
            JsonArray items = json.getJsonArray(byPath ? "paths" : "uploads");
            if (items == null || items.isEmpty() || items.size() > MAX_FILES) {
                throw malformed("Import 1 to " + MAX_FILES + " files at a time. " + FORM);
            }
            Set<SelectableKind> without = without(json.getJsonArray("without", new JsonArray()));
            var options =
                    new FileOptions(readOptions(name -> Optional.ofNullable(json.getString(name))), Optional.empty());
            Optional<Boolean> keep = Optional.ofNullable(json.getBoolean("keep"));
            return byPath
                    ? new Paths(paths(items), keep, without, options)
                    : new Uploaded(uploads(items), keep, without, options);
        } catch (ClassCastException e) {
            throw malformed(FORM);
        }
    }

    /** The read options among the values of a request. */
    static Map<String, String> readOptions(Function<String, Optional<String>> valueOf) {
        var options = new HashMap<String, String>();
        for (String name : List.of("zone", "dateOrder", "encoding", "columns", "currency", "account", "decimalMark")) {
            valueOf.apply(name).ifPresent(value -> options.put(name, value));
        }
        return options;
    }

    private static Set<SelectableKind> without(@Nullable JsonArray words) {
        if (words == null || words.contains(null)) {
            throw BodyFields.invalid("without", "a list of kinds of data");
        }
        return KindRoutes.parse(words.stream().map(String.class::cast).toList());
    }

    private static List<InputPath> paths(JsonArray items) {
        var given = new ArrayList<InputPath>();
        for (Object item : items) {
            given.add(path((String) item));
        }
        return given;
    }

    private static InputPath path(@Nullable String text) {
        if (text != null && BucketUrl.isUrl(text)) {
            return url(text);
        }
        try {
            Path path = Path.of(text == null ? "" : text);
            if (path.isAbsolute()) {
                Path name = path.normalize().getFileName();
                return new InputPath(path.normalize(), name == null ? path.toString() : name.toString(), false);
            }
        } catch (InvalidPathException e) {
            throw malformed("A path contains an invalid character.");
        }
        throw malformed("Invalid path \"" + Params.brief(String.valueOf(text)) + "\". Use an absolute path.");
    }

    private static InputPath url(String text) {
        try {
            BucketUrl url = BucketUrl.parse(text);
            return new InputPath(url.toString(), url.name(), false, -1);
        } catch (IllegalArgumentException e) {
            throw malformed(String.valueOf(e.getMessage()));
        }
    }

    private static List<Uploads.UploadedFile> uploads(JsonArray items) {
        var sent = new ArrayList<Uploads.UploadedFile>();
        for (int i = 0; i < items.size(); i++) {
            JsonObject item = items.getJsonObject(i);
            if (item == null
                    || item.containsKey("id") == item.containsKey("sha256")
                    || !(item.getValue(item.containsKey("id") ? "id" : "sha256") instanceof String key)) {
                throw malformed(FORM);
            }
            String name = item.getString("name", "");
            long bytes = Objects.requireNonNullElse(item.getLong("bytes"), -1L);
            boolean announced = item.containsKey("id") && (name == null || name.isBlank());
            sent.add(new Uploads.UploadedFile(
                    Uploads.key(key), announced ? "" : UploadName.shown(name == null ? "" : name), bytes));
        }
        return sent;
    }
}
