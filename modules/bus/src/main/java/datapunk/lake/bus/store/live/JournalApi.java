package datapunk.lake.bus.store.live;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.json.JsonField;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.StoreWriteApi.Undone;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Calls of {@code store} about journals: what one device sent on one day. */
public final class JournalApi {
    private static final Duration SHORT = Duration.ofSeconds(15);

    /** The journals of a device, newest first, with all that was acknowledged so far; fault {@code device-unknown}. */
    public static final Call<ListJournals, Journals> LIST = new Call<>("store.journals.list", SHORT);

    /** A page of the rejected records of a journal, newest first. */
    public static final Call<ReadQuarantine, Quarantine> QUARANTINE = new Call<>("store.quarantine.read", SHORT);

    /** Removes a journal and every observation that no other one states; fault {@code journal-unknown}. */
    public static final Call<ForgetJournal, Undone> FORGET = new Call<>("store.journal.forget", Duration.ofMinutes(10));

    private JournalApi() {}

    /** Asks for journals. @param before only those of earlier days, if given */
    public record ListJournals(Owner owner, String device, Optional<LocalDate> before, int limit)
            implements BusMessage {}

    /**
     * The ledger of what one device sent on one day.
     *
     * @param day on which it was received, in the time zone of the lake's machine
     * @param first when its first message was received, UTC milliseconds
     * @param last when its last one was
     * @param counts of observations: a position with the charge of the battery is two
     * @param rejects number of rejected records by reason
     */
    public record Journal(
            LocalDate day, long first, long last, long messages, Ledger.Counts counts, Map<String, Long> rejects) {
        public Journal {
            rejects = Map.copyOf(rejects);
        }
    }

    /** Journals, newest first. */
    public record Journals(List<Journal> journals) implements BusMessage {
        public Journals {
            journals = List.copyOf(journals);
        }
    }

    /** Asks for rejected records. */
    public record ReadQuarantine(Owner owner, String device, LocalDate day, int offset, int limit)
            implements BusMessage {}

    /** A rejected record. @param received UTC milliseconds @param index its place in its message, from 0 */
    public record Quarantined(
            @JsonField(time = true) long received, long index, String reason, String field, String fragment) {}

    /** One page of rejected records. @param total number of all */
    public record Quarantine(List<Quarantined> rejects, long total) implements BusMessage {
        public Quarantine {
            rejects = List.copyOf(rejects);
        }
    }

    /** Asks to forget what a device sent on a day. */
    public record ForgetJournal(Owner owner, String device, LocalDate day) implements BusMessage {}
}
