package datapunk.lake.search.index;

import datapunk.lake.bus.store.PersonId;
import datapunk.lake.bus.store.feed.FeedItem;
import java.util.List;
import org.apache.lucene.util.BytesRef;

/**
 * Somebody in an email, a chat message, a call, an appointment or a photo, as that record names them.
 *
 * @param source {@link #EMAIL}, {@link #CALENDAR}, {@link #PHOTOS} or a chat service
 * @param alias the address or number, or else the name in this source
 * @param name may be empty
 */
public record Participant(Role role, String source, PersonId alias, String name) {
    /** The source of emails. */
    public static final String EMAIL = "email";

    /** The source of appointments. */
    public static final String CALENDAR = "calendar";

    /** The source of tags in photos. */
    public static final String PHOTOS = "photos";

    /** What somebody is in a record. */
    public enum Role {
        /** The sender of a message that the export marks as sent by the user. */
        USER,
        /** Any other sender, except that of a newsletter. */
        SENDER,
        /** The sender of a newsletter. */
        BULK_SENDER,
        /** A recipient. */
        RECIPIENT,
        /** The recipient of an outgoing chat message or call, which need not name its sender. */
        RECIPIENT_FROM_USER,
        /** The address of the mailing list that distributed an email. */
        MAILING_LIST,
        /** Somebody in a photo or an appointment. */
        PRESENT,
        /** Somebody in a cancelled appointment. */
        ABSENT;

        /** Whether the record comes from this participant. */
        public boolean isSender() {
            return this == USER || this == SENDER || this == BULK_SENDER;
        }
    }

    /** Finds those of an item, as the index has them. */
    public static List<Participant> readAll(FeedItem item) {
        return ParticipantReader.read(item);
    }

    /** Reads a value of {@link Columns#participants}. */
    public static Participant decode(BytesRef value) {
        String[] parts = value.utf8ToString().split("\t", 5);
        return new Participant(
                Role.valueOf(parts[0]), parts[1], new PersonId(PersonId.Type.valueOf(parts[2]), parts[3]), parts[4]);
    }

    BytesRef encode() {
        return new BytesRef(String.join("\t", role.name(), source, alias.type().name(), alias.text(), name));
    }

    /** Whether it is a chat partner or a photo tag. In an email, strangers choose their own names. */
    public boolean isChatOrPhoto() {
        return !source.equals(EMAIL) && !source.equals(CALENDAR);
    }
}
