package datapunk.lake.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import datapunk.lake.edge.EdgeConfig;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An open lake has no sign-in that could protect the recovery key. {@code BackupPageIT} has the other guards. */
class BackupsVerticleTest {
    @Test
    void anOpenLakeNeitherShowsTheKeyNorChangesThePlace(@TempDir Path folder) {
        try (var rig = new WebRig(folder, true, 1000, EdgeConfig.DIRECT)) {
            assertRefused(rig, HttpMethod.POST, "key", "{}");
            assertRefused(rig, HttpMethod.PUT, "disk", "{'id':'a'}");
            assertRefused(rig, HttpMethod.PUT, "bucket", "{'url':'s3://b','accessKey':'a','secretKey':'hush'}");
        }
    }

    private static void assertRefused(WebRig rig, HttpMethod method, String path, String body) {
        WebRig.Reply reply = rig.send(
                method,
                "/api/backups/" + path,
                Map.of("Content-Type", "application/json"),
                Buffer.buffer(body.replace('\'', '"')));
        assertEquals("lake-open", reply.json().getString("code"));
        assertFalse(reply.body().toString().contains("hush"));
    }
}
