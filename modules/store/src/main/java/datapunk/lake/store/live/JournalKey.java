package datapunk.lake.store.live;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.UUID;

/** Names a journal within its account. @param device id of the device */
record JournalKey(String device, LocalDate day) {
    /** Its id in the tables, the same in every process. */
    UUID id() {
        return UUID.nameUUIDFromBytes(("journal/" + device + "/" + day).getBytes(StandardCharsets.UTF_8));
    }
}
