package datapunk.lake.formats.outlook.pst;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.formats.RecordingVisitor;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.testkit.outlook.OutlookItem;
import datapunk.lake.testkit.outlook.PstWriter;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Outlook's two encodings. */
final class BlockEncodingTest {
    @Test
    void aMailboxWithTheCyclicEncodingIsRead(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("cyclic.pst");
        // This encoding is its own inverse.
        var filter = new PstWriter.BlockFilter() {
            @Override
            public void change(byte[] block, long id) {
                BlockEncoding.CYCLIC.decode(block, (id & 2) == 0 ? block.length : 0, id);
            }

            @Override
            public int getEncoding() {
                return 2;
            }
        };
        try (var mailbox = new PstWriter(file, filter)) {
            mailbox.add("Inbox", OutlookItem.createEmail("a", "2020-01-01T00:00:00Z", "Hello", "long ".repeat(3000)));
        }

        assertEquals(
                "Hello",
                RecordingVisitor.of(file)
                        .all()
                        .only(ObservationKind.MESSAGE)
                        .texts()
                        .title());
    }

    @Test
    void thePermutedSignatureOfAHeapIsAsInEveryMailbox() {
        byte[] signature = {(byte) 0xff, (byte) 0x93};

        BlockEncoding.PERMUTE.decode(signature, 2, 0);

        assertArrayEquals(new byte[] {(byte) 0xec, (byte) 0xbc}, signature);
    }
}
