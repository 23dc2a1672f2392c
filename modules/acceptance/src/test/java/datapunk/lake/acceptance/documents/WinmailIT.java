package datapunk.lake.acceptance.documents;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.app.client.EditClient;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A file that Outlook has packed into {@code winmail.dat}, from the import to its download. */
final class WinmailIT {
    @Test
    void aPackedFileIsAnAttachmentAndADocument() throws Exception {
        try (LakeUnderTest lake = PackageLake.newAccount()) {
            var http = new LakeHttp(lake);
            var media = new MediaLake(lake);
            http.upload(new LakeHttp.Upload(
                    Path.of(Objects.requireNonNull(WinmailIT.class.getResource("attachment-in-winmail.eml"))
                            .toURI())));
            lake.settle();

            JsonObject hit = http.json("/api/search?mode=words&q=scaffolding")
                    .getJsonArray("results")
                    .getJsonObject(0);
            String email = hit.getString("id");
            assertEquals("As discussed", hit.getString("title"));
            assertEquals(
                    JsonObject.of("id", email + ".2", "name", "offer.pdf", "page", 1), hit.getJsonObject("document"));
            assertEquals(1, http.json("/api/documents?type=pdf").getInteger("total"));
            assertEquals(
                    List.of("1 winmail.dat", "2 offer.pdf"),
                    EditClient.objects(http.json("/api/mail/messages/" + email).getJsonArray("attachments"))
                            .map(file -> file.getInteger("part") + " " + file.getString("name"))
                            .toList());

            byte[] pdf = media.bytes("/api/mail/messages/" + email + "/parts/2");
            assertTrue(new String(pdf, ISO_8859_1).matches("(?s)%PDF-.*%%EOF\n"));
            assertArrayEquals(pdf, media.bytes("/api/documents/" + email + ".2/original"));
        }
    }
}
