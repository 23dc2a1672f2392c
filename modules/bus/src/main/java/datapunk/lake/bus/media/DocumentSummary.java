package datapunk.lake.bus.media;

import datapunk.lake.bus.json.JsonField;
import datapunk.lake.bus.store.ItemId;
import java.time.Instant;
import java.util.Optional;

/**
 * A file or an attachment, as lists show it.
 *
 * @param name the name of its file
 * @param title the title that the user has given to it
 * @param time when its message was sent, or noon in UTC of a date from any other source
 * @param pages its pages, slides or sheets; 0 if it has none or they are unknown
 * @param truncated whether a limit or damage has left out some of its text
 * @param hasPreview whether its pages can be shown as images
 * @param excerpt the start of its text
 */
public record DocumentSummary(
        DocumentId id,
        String name,
        Optional<String> title,
        FileType type,
        long bytes,
        Source source,
        Optional<Instant> time,
        Optional<TimeSource> timeFrom,
        Optional<Message> message,
        @JsonField(hyphens = true) TextState state,
        int pages,
        boolean truncated,
        boolean hasPreview,
        String excerpt) {

    /** The kind of file. Screenshots are not listed. */
    public enum FileType {
        PDF,
        WORD,
        SPREADSHEET,
        PRESENTATION,
        TEXT,
        SCREENSHOT
    }

    /** How it came into the lake. */
    public enum Source {
        FILE,
        EMAIL,
        CHAT
    }

    /** Where its time is from. The first of these that it has applies. */
    public enum TimeSource {
        EDIT,
        MESSAGE,
        NAME,
        FILE
    }

    /** The email or chat message that it is attached to. The title is the subject, or the name of the conversation. */
    public record Message(ItemId id, String title, String sender) {}

    /** Whether it has all of its text, or why not. */
    public enum TextState {
        READY(""),
        PENDING("Its text has not been extracted yet."),
        NEEDS_OCR("It has pages that are scanned or have unreadable fonts. Text recognition (OCR) can read them."),
        EMPTY("It contains no text."),
        ENCRYPTED("It is protected by a password."),
        DAMAGED("It is damaged or truncated."),
        TOO_LARGE("It is too large, or needs too much memory."),
        TIMEOUT("Reading it took too long."),
        UNSUPPORTED("Its format cannot be read."),
        SECRET("It holds passwords or keys, so its text is left out."),
        LEFT_OUT("It is a bank statement, and its import leaves out money."),
        NEEDS_POPPLER(
                "Reading it needs poppler. Install poppler-utils and poppler-data on the server and restart the lake."),
        NEEDS_CATDOC("Reading it needs catdoc. Install it on the server and restart the lake."),
        UNAVAILABLE("Its file was moved or not kept, or has not been copied out of its archive yet.");

        private final String reason;

        TextState(String reason) {
            this.reason = reason;
        }

        /** Says why there is no text; empty if there is. */
        public String explain() {
            return reason;
        }
    }

    /** Says why there is no text; empty if there is. */
    @JsonField(value = "reason", omitEmpty = true)
    String explain() {
        return state.explain();
    }
}
