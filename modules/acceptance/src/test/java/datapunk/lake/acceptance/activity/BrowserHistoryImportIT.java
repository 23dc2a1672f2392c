package datapunk.lake.acceptance.activity;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PackageLake;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** History databases, from the file to the entries of a day. */
@Tag("integrity")
final class BrowserHistoryImportIT {
    private static final Path SAMPLES = Path.of("../formats/src/test/resources/samples");

    @TempDir
    private Path folder;

    @Test
    void aVisitThatTakeoutAlsoHasIsShownOnceInEitherOrder() throws IOException {
        var files = List.of(
                new LakeHttp.Upload("History", SAMPLES.resolve("browser-history.sqlite")),
                new LakeHttp.Upload("History.json", SAMPLES.resolve("google-chrome-history.json")));
        try (LakeUnderTest lake = PackageLake.newAccount()) {
            var http = new LakeHttp(lake);
            for (List<LakeHttp.Upload> order : List.of(files, files.reversed())) {
                lake.switchToNewAccount();
                for (LakeHttp.Upload file : order) {
                    http.upload(file);
                }

                JsonObject shown = http.json("/api/entries?from=2021-04-02T00:00:00Z&to=2021-04-05T00:00:00Z");

                assertEquals(
                        List.of("é", "Hiking in the Alps", "é"),
                        shown.getJsonArray("entries").stream()
                                .map(entry -> ((JsonObject) entry).getString("title"))
                                .toList());
            }
            try (Stream<Path> left = Files.walk(folder)) {
                assertEquals(
                        List.of(),
                        left.filter(path -> path.toString().contains("transfer-"))
                                .toList());
            }
        }
    }
}
