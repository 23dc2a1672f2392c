package datapunk.lake.acceptance.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.ChangingFolder;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.model.hash.Sha256;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No other user of the machine can read a file of a lake. */
@Tag("integrity")
class PrivateFilesIT {
    private static final Set<PosixFilePermission> OWNER = PosixFilePermissions.fromString("rwx------");

    @TempDir
    Path folder;

    @Test
    void everyFileOfALakeIsReadableForItsOwnerOnly() throws Exception {
        Path data = Files.createDirectory(folder.resolve("data"));
        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxr-xr-x"));
        try (var program = LakeProgram.withOwnServers(data);
                var lake = program.withVariable("LAKE_CACHE_LOG", "hidden").up()) {
            Path records = Takeout.file(folder.resolve("records.json"), Takeout.records(0, 50));
            assertEquals(204, upload(lake, records));
            LakeUnderTest.awaitEnd(lake.client(), lake.client().startImport(List.of(records)));
            assertTrue(lake.client().summary().getLong("fixes") > 0);
            assertEquals(List.of(), readableForOthers(data));
            assertTrue(ChangingFolder.list(data).size() > 500, "PostgreSQL is among them");
        }
        assertEquals(List.of(), readableForOthers(data), "also what is written at the end");
    }

    private static int upload(LakeProgram.ServingLake lake, Path file) throws IOException, InterruptedException {
        String path = "/api/uploads/" + new Sha256().add(file).hex() + "?offset=0";
        try (var http = HttpClient.newHttpClient()) {
            var request = HttpRequest.newBuilder(lake.runningProcess().url().resolve(path))
                    .header("Authorization", "Bearer " + lake.runningProcess().key())
                    .header("Content-Type", "application/octet-stream")
                    .method("PATCH", BodyPublishers.ofFile(file))
                    .build();
            return http.send(request, BodyHandlers.discarding()).statusCode();
        }
    }

    private static List<String> readableForOthers(Path data) {
        return ChangingFolder.inspect(data, paths -> {
            var found = new ArrayList<String>();
            for (Path path : paths) {
                Set<PosixFilePermission> modes = Files.getPosixFilePermissions(path, LinkOption.NOFOLLOW_LINKS);
                if (!OWNER.containsAll(modes)) {
                    found.add(PosixFilePermissions.toString(modes) + " " + data.relativize(path));
                }
            }
            return found;
        });
    }
}
