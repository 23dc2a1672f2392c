package datapunk.lake.app.cli.media;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.app.output.TextFormat;
import datapunk.lake.media.document.DocumentTools;
import datapunk.lake.media.image.Tools;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MediaCommandTest {
    private static JsonObject line(String path, String format, long bytes) {
        return JsonObject.of("path", path, "format", format, "bytes", bytes);
    }

    @Test
    void onlyPackedMediaAreAnnounced() {
        var files = JsonArray.of(
                line("a.zip", "zip", 1),
                line("a.zip!/* (photo)", "photo", 900_000_000),
                line("b.mbox", "mbox", 70_000_000));
        assertEquals(Optional.empty(), CopyNotice.of(JsonObject.of("files", files)));
        files.add(line("c.tgz!/* (video)", "video", 30_000_000)).add(line("a.zip!/Mail/all.mbox", "mbox", 20_000_000));
        assertTrue(CopyNotice.of(JsonObject.of("files", files))
                .orElseThrow()
                .contains("up to " + TextFormat.bytes(50_000_000)));
    }

    @Test
    void aCopyShowsItsSize() {
        var copy =
                JsonObject.of("state", "running", "files", 1200, "bytes", 5_000_000_000L, "freeBytes", 9_000_000_000L);
        List<String> lines = MediaCommand.lines(
                JsonObject.of("locating", false, "unsavedUploads", 0, "thumbnailsPending", 0, "copy", copy));
        assertEquals(1, lines.size());
        assertTrue(
                lines.getFirst().startsWith("Copying 1,200 files (" + TextFormat.bytes(5_000_000_000L)),
                lines::toString);
    }

    @Test
    void missingDecodersAreNamedWithTheirPackages() {
        assertEquals(
                List.of("poppler-utils", "catdoc", "tesseract-ocr tesseract-ocr-deu"),
                DecoderFindings.of(DocumentTools.in("")).stream()
                        .map(one -> one.mend().replace("sudo apt-get install ", ""))
                        .toList());
        assertEquals(
                List.of("false sudo apt-get install libvips-tools", "false sudo apt-get install ffmpeg"),
                DecoderFindings.of(Tools.in("")).stream()
                        .map(one -> one.fit() + " " + one.mend())
                        .toList());
    }
}
