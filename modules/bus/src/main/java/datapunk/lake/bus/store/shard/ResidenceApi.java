package datapunk.lake.bus.store.shard;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.account.PurgeApi.ForAccount;
import datapunk.lake.model.Owner;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;

/** Calls of {@code store} for this lake's part in moving an account. */
public final class ResidenceApi {
    private static final Duration SHORT = Duration.ofSeconds(10);
    private static final Duration MINUTES = Duration.ofMinutes(10);
    private static final Duration LONG = Duration.ofHours(24);

    /** Reads the residences of members. */
    public static final Call<ReadResidences, Residences> READ = new Call<>("store.residences.read", SHORT);

    /** Changes a residence unless it has changed already; fault {@link #CHANGED}. {@code GONE} begins a deletion. */
    public static final Call<ChangeResidence, Done> CHANGE = new Call<>("store.residence.change", SHORT);

    /** Reserves the number and name of an account that is about to arrive; faults {@link #CHANGED}, {@code name-taken}. */
    public static final Call<Receive, Done> RECEIVE = new Call<>("store.residence.receive", SHORT);

    /** Waits for the transactions that began to write for an account before its fence; fault {@code account-busy}. */
    public static final Call<ForAccount, Done> AWAIT_WRITERS = new Call<>("store.writers.await", MINUTES);

    /** Reads a checksum of the schema. Only lakes with the same one can exchange rows. */
    public static final Call<Done, Layout> READ_LAYOUT = new Call<>("store.layout.read", SHORT);

    /** Reads what a move of an account has to consider. */
    public static final Call<ForAccount, Belongings> READ_BELONGINGS = new Call<>("store.belongings.read", MINUTES);

    /** Adds up the sizes of an account's rows. */
    public static final Call<ForAccount, RowBytes> MEASURE = new Call<>("store.account.measure", MINUTES);

    /** Writes the rows of an account from one snapshot. */
    public static final Call<WriteRows, Done> WRITE_ROWS = new Call<>("store.account.write", LONG);

    /** Loads and verifies such rows, and commits them as {@code ARRIVING}; fault {@link #CHANGED}. */
    public static final Call<LoadRows, Done> LOAD_ROWS = new Call<>("store.account.load", LONG);

    /** The account is not in the condition that the caller has assumed. */
    public static final Fault CHANGED = new Fault(
            Fault.Category.CAPACITY, "residence-changed", "The account is no longer at this step of its move.");

    private ResidenceApi() {}

    /** Which members to read. */
    public enum Selection {
        /** Those with the given numbers, even if they are deleted. */
        LISTED,
        /** Those that are fenced or about to move. */
        UNSETTLED,
        /** Those and the writable ones. */
        PRESENT
    }

    /** Asks for residences. */
    public record ReadResidences(Selection selection, List<Integer> accounts) implements BusMessage {
        public ReadResidences {
            accounts = List.copyOf(accounts);
        }
    }

    /** Residences in the order of their accounts. */
    public record Residences(List<Residence> residences) implements BusMessage {
        public Residences {
            residences = List.copyOf(residences);
        }
    }

    /** Asks to replace one residence with another. */
    public record ChangeResidence(Residence from, Residence to) implements BusMessage {}

    /** Asks for a {@code RECEIVING} account. */
    public record Receive(Owner owner, String name, long created, long epoch) implements BusMessage {}

    /** A checksum of the schema. */
    public record Layout(String checksum) implements BusMessage {}

    /**
     * What a move of an account has to consider.
     *
     * @param serverFiles some of the files and folders that were imported by path or URL, or are watched
     * @param originalsElsewhere how many imports have their originals in another host's data folder
     */
    public record Belongings(
            String name,
            int devices,
            int mqttDevices,
            int runningImports,
            List<String> serverFiles,
            int originalsElsewhere)
            implements BusMessage {
        public Belongings {
            serverFiles = List.copyOf(serverFiles);
        }
    }

    /** The size of an account's rows as they are stored, without indexes. */
    public record RowBytes(long bytes) implements BusMessage {}

    /** Asks for rows. The stream belongs to {@code store} until the call ends. */
    public record WriteRows(Owner owner, OutputStream target) implements BusMessage {}

    /** Asks to load the rows of an account that is {@code RECEIVING} with this epoch. The stream is handed over too. */
    public record LoadRows(Owner owner, long epoch, InputStream source) implements BusMessage {}
}
