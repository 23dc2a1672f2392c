package datapunk.lake.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.model.kind.UnreadDocuments;
import org.junit.jupiter.api.Test;

class UnreadDocumentsTest {
    @Test
    void aNewReaderMakesEarlierDocumentsWaitForIt() {
        FormatReaders readers = FormatReaders.standard();

        assertEquals(
                "94 readers since version 162",
                readers.all().size() + " readers since version " + UnreadDocuments.KNOWN_SINCE,
                "Set UnreadDocuments.KNOWN_SINCE to " + readers.version() + ", and update both numbers here.");
        assertTrue(UnreadDocuments.KNOWN_SINCE <= readers.version(), "keys would not get new documents");
    }
}
