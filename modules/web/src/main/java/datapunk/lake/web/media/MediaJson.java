package datapunk.lake.web.media;

import datapunk.lake.bus.media.MediaApi;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.media.Exposure;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** The JSON of the media routes. */
final class MediaJson {
    private MediaJson() {}

    static JsonObject of(ItemId id, MediaApi.Description file) {
        var json = new JsonObject()
                .put("id", id.text())
                .put("name", file.name())
                .put("type", file.type())
                .put("bytes", file.bytes())
                .put("where", file.where())
                .put("available", file.problem().isEmpty())
                .put("positionRemoved", file.positionRemoved())
                .put("previewOnly", file.previewOnly());
        file.problem().ifPresent(fault -> json.put("code", fault.code()).put("reason", fault.detail()));
        return json;
    }

    static JsonObject of(MediaApi.Details details) {
        Exposure exposure = details.exposure();
        var json = JsonObject.of(
                "camera", details.camera(),
                "lens", exposure.lens(),
                "exposureSeconds", exposure.seconds(),
                "fNumber", exposure.aperture(),
                "iso", exposure.iso(),
                "focalLength", exposure.focalLength());
        json.getMap().values().removeAll(List.of("", 0.0));
        return json.put("motion", details.hasMotion());
    }
}
