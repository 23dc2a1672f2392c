package datapunk.lake.app.client;

import io.vertx.core.json.JsonObject;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Downloads exports. */
public final class ExportClient {
    private static final String END_MARK = "Lake-End-Mark";
    private static final Pattern FILE_NAME = Pattern.compile("filename=\"([\\w-][\\w.-]*)\"");

    /** A running download. Reading {@code body} fails if the export does not reach its end. */
    public record Download(String fileName, Optional<String> id, InputStream body) {}

    private final LakeClient lake;

    /** Sends its requests with this client. */
    public ExportClient(LakeClient lake) {
        this.lake = lake;
    }

    /** Starts an export with these parameters of the API. */
    public Download start(Map<String, String> parameters) {
        String query = parameters.entrySet().stream()
                .map(one -> one.getKey() + "=" + LakeClient.encoded(one.getValue()))
                .collect(Collectors.joining("&"));
        String mark = UUID.randomUUID().toString();
        HttpResponse<InputStream> response = lake.open("/api/export?" + query, Map.of(END_MARK, mark));
        Optional<String> id = response.headers().firstValue("Lake-Export");
        // An older lake, or one behind a proxy that drops the header, sends no mark. Its progress has to vouch for it.
        LongPredicate isCompleteWithoutMark =
                bytes -> response.headers().firstValue(END_MARK).isEmpty() && (id.isEmpty() || isDone(id, bytes));
        Matcher name = FILE_NAME.matcher(
                response.headers().firstValue("Content-Disposition").orElse(""));
        return new Download(
                name.find() ? name.group(1) : "lake-export",
                id,
                new MarkedBody(response.body(), mark, isCompleteWithoutMark));
    }

    private boolean isDone(Optional<String> id, long bytes) {
        return findProgress(id)
                .filter(one -> "done".equals(one.getString("status")) && one.getLong("bytes") == bytes)
                .isPresent();
    }

    /** The progress of a download, unless it has none or the lake does not answer. */
    public Optional<JsonObject> findProgress(Download download) {
        return findProgress(download.id());
    }

    private Optional<JsonObject> findProgress(Optional<String> export) {
        try {
            return export.flatMap(id -> EditClient.objects(
                            lake.send("GET", "/api/export/progress", null).getJsonArray("exports"))
                    .filter(one -> id.equals(one.getString("id")))
                    .findFirst());
        } catch (LakeClientException _) {
            return Optional.empty();
        }
    }
}
