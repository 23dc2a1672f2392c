package datapunk.lake.bus.store.feed;

import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Texts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The version of an item that the lake shows.
 *
 * @param version a hash of the key and the content
 * @param wallClock whether the time is what a local clock showed rather than UTC, as for all-day events
 * @param files the extracted texts of its own file or of its attachments
 * @param labels names from the attributes: attachments, labels, the album; or the amount of a payment
 * @param tags what search operators match exactly
 * @param cell the gazetteer cell of its own position, or {@link #NO_CELL}
 * @param userCell the gazetteer cell of the user's last stay on or shortly before it, or {@link #NO_CELL}
 * @param isAudio whether it is a play of music, a podcast or an audiobook
 */
public record FeedItem(
        FeedApi.ItemKey key,
        long version,
        ObservationKind kind,
        String feed,
        boolean wallClock,
        Texts texts,
        List<FileText> files,
        String labels,
        Tags tags,
        long cell,
        long userCell,
        boolean isAudio) {
    /** The start of an item without a time. */
    public static final long NO_TIME = Long.MIN_VALUE;

    /** The position is unknown. */
    public static final long NO_CELL = -1;

    /** Whether it is a document that looks as if it had positions. This is known only if its texts were requested. */
    public boolean mayRevealPlaces() {
        return tags.envelope().containsKey("positions");
    }

    /** Whether it is a table that may be a bank statement. This is known only if its texts were requested. */
    public boolean mayBeStatement() {
        return tags.envelope().containsKey("statement");
    }

    /** Whether it is a message or card that only shares a location. This is known only if its texts were requested. */
    public boolean isLocation() {
        return tags.envelope().containsKey("islocation");
    }

    /** Whether it belongs to places although its kind does not. This is known only if its texts were requested. */
    public boolean isAboutPlaces() {
        return tags.envelope().containsKey("places");
    }

    /** Reads the date of a document as noon in UTC, or {@link #NO_TIME}. It is known only if its texts were requested. */
    public long readDocumentDate() {
        String millis = tags.envelope().get("date");
        return millis == null ? NO_TIME : Long.parseLong(millis);
    }

    /** Finds the imported file whose thumbnail shows a photo or video. It is known only if its texts were requested. */
    public Optional<UUID> findPicture() {
        return Optional.ofNullable(tags.envelope().get("picture")).map(UUID::fromString);
    }

    /** Counts the characters of its texts and files. */
    public long countChars() {
        return texts.length()
                + files.stream().mapToLong(file -> file.text().length()).sum();
    }

    /**
     * The text of a file, with a form feed between pages.
     *
     * @param number the position of an attachment, or 0 for the item's own file, which has no name here
     * @param name the title that the user has given to the attachment, or else its file name
     */
    public record FileText(int number, String name, boolean hasPages, String text) {
        /** Splits the text into its pages. */
        public List<String> splitPages() {
            return List.of(text.split("\f", -1));
        }
    }

    /**
     * The labels of an email or a note, whether it has an attachment, and whether an appointment was cancelled.
     *
     * @param envelope the attributes that say who sent a message and how, or what was played, by their names in lower
     *     case; the length of a call or play as {@code millis}; the {@code date} of a document; the
     *     {@code picture} of a photo; and the {@code amount}, {@code currency} and {@code status} of a payment
     */
    public record Tags(List<String> labels, boolean hasAttachment, boolean isCancelled, Map<String, String> envelope) {
        /** No labels and no attachment. */
        public static final Tags NONE = new Tags(List.of(), false, false, Map.of());

        public Tags {
            labels = List.copyOf(labels);
        }
    }
}
