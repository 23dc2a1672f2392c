package datapunk.lake.app.cli.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.client.ExportClient;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.output.Terminal;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.SequenceInputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExportTransferTest {
    @Test
    void aBrokenDownloadLeavesTheEarlierFileAndNothingElse(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("export.zip"), "earlier");
        InputStream closed = InputStream.nullInputStream();
        closed.close();
        var body = new SequenceInputStream(new ByteArrayInputStream(new byte[100_000]), closed);
        try (var lake = new LakeClient(URI.create("http://127.0.0.1:9"), "unused")) {
            var transfer = new ExportTransfer(
                    new ExportClient(lake), new ExportClient.Download("export.zip", Optional.empty(), body));
            var terminal = new Terminal(new PrintStream(OutputStream.nullOutputStream()), false);
            var error = assertThrows(CommandException.class, () -> transfer.save(file, true, terminal));
            assertTrue(error.getMessage().startsWith("The export did not finish."), error.getMessage());
        }
        assertEquals("earlier", Files.readString(file));
        try (var files = Files.list(folder)) {
            assertEquals(List.of(file), files.toList());
        }
    }
}
