package datapunk.lake.web.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.ingest.IngestApi.InputPath;
import datapunk.lake.bus.store.StoreWriteApi.FileOptions;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.web.upload.Uploads;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

class ImportRequestTest {

    @Test
    void pathsAreNamedByTheirLastPart() {
        assertEquals(
                new ImportRequest.Paths(
                        List.of(new InputPath(Path.of("/a/c/Takeout.zip"), "Takeout.zip", false)),
                        Optional.empty(),
                        Set.of(),
                        FileOptions.NONE),
                ImportRequest.of(Buffer.buffer("{\"paths\":[\"/a/b/../c/Takeout.zip\"]}")));
    }

    @Test
    void uploadsKeepTheNameAPersonKnows() {
        String hash = "A".repeat(64);
        assertEquals(
                new ImportRequest.Uploaded(
                        List.of(new Uploads.UploadedFile("a".repeat(64), "Takeout/Records.json", 5)),
                        Optional.empty(),
                        Set.of(),
                        FileOptions.NONE),
                ImportRequest.of(Buffer.buffer("{\"uploads\":[{\"sha256\":\"" + hash
                        + "\",\"name\":\"Takeout/Records.json\",\"bytes\":5}]}")));
    }

    @Test
    void anUploadWithAnIdHasItsNameAlready() {
        String id = "0197c0de-0000-7000-8000-000000000001";
        assertEquals(
                new ImportRequest.Uploaded(
                        List.of(new Uploads.UploadedFile(id, "", -1)), Optional.of(false), Set.of(), FileOptions.NONE),
                ImportRequest.of(Buffer.buffer("{\"uploads\":[{\"id\":\"" + id + "\"}],\"keep\":false}")));
    }

    @Test
    void aWordLeavesOutAllOfItsKinds() {
        assertEquals(
                Set.of(ObservationKind.MESSAGE, ObservationKind.MEDIA),
                ImportRequest.of(Buffer.buffer("{\"paths\":[\"/a\"],\"without\":[\"mail\",\"photos\"]}"))
                        .without());
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(
            strings = {
                "",
                "null",
                "[]",
                "{",
                "{}",
                "{\"paths\":[]}",
                "{\"paths\":null}",
                "{\"paths\":\"/a\"}",
                "{\"paths\":[7]}",
                "{\"paths\":[null]}",
                "{\"paths\":[\"relative/file\"]}",
                "{\"paths\":[\"/a\\u0000b\"]}",
                "{\"paths\":[\"/a\"],\"uploads\":[]}",
                "{\"paths\":[\"/a\"],\"without\":\"mail\"}",
                "{\"paths\":[\"/a\"],\"without\":[\"mails\"]}",
                "{\"uploads\":[\"x\"]}",
                "{\"uploads\":[{}]}",
                "{\"uploads\":[{\"sha256\":\"abc\",\"name\":\"x\"}]}",
                "{\"uploads\":[{\"sha256\":7}]}",
                "{\"uploads\":[{\"id\":\"../../etc\"}]}",
                "{\"uploads\":[{\"id\":\"0197c0de-0000-7000-8000-000000000001\"}],\"keep\":\"no\"}",
                "{\"uploads\":[{\"sha256\":\"aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa\",\"bytes\":\"x\"}]}"
            })
    void anInvalidBodyIsRefused(String body) {
        assertThrows(FaultException.class, () -> ImportRequest.of(body == null ? null : Buffer.buffer(body)));
    }
}
