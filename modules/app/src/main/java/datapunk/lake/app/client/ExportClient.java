package datapunk.lake.app.client;

import io.vertx.core.json.JsonObject;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Downloads exports. */
public final class ExportClient {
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
        HttpResponse<InputStream> response = lake.open("/api/export?" + query);
        Matcher name = FILE_NAME.matcher(
                response.headers().firstValue("Content-Disposition").orElse(""));
        return new Download(
                name.find() ? name.group(1) : "lake-export",
                response.headers().firstValue("Lake-Export"),
                response.body());
    }

    /** The progress of a download, unless it has none or the lake does not answer. */
    public Optional<JsonObject> findProgress(Download download) {
        try {
            return download.id()
                    .flatMap(id -> EditClient.objects(lake.send("GET", "/api/export/progress", null)
                                    .getJsonArray("exports"))
                            .filter(one -> id.equals(one.getString("id")))
                            .findFirst());
        } catch (LakeClientException _) {
            return Optional.empty();
        }
    }
}
