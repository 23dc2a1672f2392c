package datapunk.lake.bus.mail;

import datapunk.lake.bus.Body;
import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.PersonId;
import datapunk.lake.model.Owner;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Calls of {@code mail}. A person is an email address or the ID of a contact. */
public final class MailApi {
    private static final Duration DEADLINE = Duration.ofMinutes(1);

    /** Returns a page of threads, newest first. Fault {@code contact-unknown}. */
    public static final Call<ListThreads, Json> THREADS = new Call<>("mail.threads.list", DEADLINE);

    /** Returns the labels in use. */
    public static final Call<ListLabels, Json> LABELS = new Call<>("mail.labels.list", DEADLINE);

    /** Returns the thread of an email. Fault {@code mail-unknown}. */
    public static final Call<Email, Json> THREAD = new Call<>("mail.thread.read", DEADLINE);

    /** Returns the sanitised and masked content of an email. Fault {@code mail-unknown}. */
    public static final Call<ReadMessage, Json> MESSAGE = new Call<>("mail.message.read", DEADLINE);

    /** Returns an attachment or the original. Faults {@code mail-unknown}, {@code part-unknown} and those of media. */
    public static final Call<OpenFile, MailFile> FILE = new Call<>("mail.file.open", Duration.ofMinutes(10));

    /** Returns a contact's cards with a page of shared appointments. Fault {@code contact-unknown}. */
    public static final Call<ReadPerson, Json> PERSON = new Call<>("mail.person.read", DEADLINE);

    private MailApi() {}

    /** A response, encoded as {@code openapi.yaml} describes it. */
    public record Json(Body body) implements BusMessage {}

    /** Requests the threads that have an email which matches. {@code after} is the last row of the previous page. */
    public record ListThreads(Owner owner, Filter filter, Optional<ItemId> after, int limit) implements BusMessage {}

    /**
     * Conditions that one email must meet.
     *
     * @param person all aliases of a person
     * @param junk without it, the email is not spam or trash unless that is the label
     */
    public record Filter(Optional<String> label, Optional<List<PersonId>> person, Period period, boolean junk) {}

    /** Requests the labels. */
    public record ListLabels(Owner owner) implements BusMessage {}

    /** An email, by the ID of its entry or search result. */
    public record Email(Owner owner, ItemId id) implements BusMessage {}

    /** Requests the content of an email. With {@code images}, it has the addresses of its remote images. */
    public record ReadMessage(Email email, boolean images) implements BusMessage {}

    /** Requests a part of an email, or without one the whole email. */
    public record OpenFile(Email email, OptionalInt part) implements BusMessage {}

    /**
     * A file to download.
     *
     * @param name without path, control characters or reserved characters
     * @param type a detected raster image type, {@code message/rfc822} or {@code application/octet-stream}
     */
    public record MailFile(String name, String type, Content content) implements BusMessage {}

    /** The bytes of a file, which are decoded while they are read. */
    public interface Content {
        /** Blocks. Call it at once, because the bytes may be in a temporary file. */
        InputStream open() throws IOException;
    }

    /** Requests a contact. The offset and the limit apply to the appointments. */
    public record ReadPerson(Owner owner, String person, int offset, int limit) implements BusMessage {}
}
