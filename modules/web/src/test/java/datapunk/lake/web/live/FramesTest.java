package datapunk.lake.web.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.web.Samples;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;

class FramesTest {
    @Test
    void progressHasOnlyItsPinnedFields() {
        var progress = (IngestApi.ImportProgress) Samples.FULL.create(IngestApi.ImportProgress.class, "");
        assertEquals(new JsonObject("""
                {"type":"progress","id":"00000000-0000-0000-0000-00000000003b","status":"replaced","file":"file",
                "bytes":5000000051,"totalBytes":5000000068,"records":5000000011,"recordsPerSecond":89.45678,
                "etaSeconds":83.45678,"automatic":false,"waitingFor":"waitingFor","connection":"00000000-0000-0000-0000-000000000039",
                "stages":{"read":5000000076,"validate":5000000098,"transform":5000000036,"enrich":5000000013,
                "cache":5000000076,"persist":5000000078,"index":5000000053},"read":5000000076,
                "stored":5000000092,"duplicate":5000000023,"superseded":5000000080,"rejected":5000000008}""").getMap(), new JsonObject(Frames.progress(progress)).getMap());
    }
}
