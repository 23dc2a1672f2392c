package datapunk.lake.bus.search;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.store.PersonId;
import java.util.List;

/**
 * A person with everything that names them.
 *
 * @param id a {@link PersonId}: that of the first contact, or else of an alias
 * @param contacts more than one if the user has merged them
 * @param aliases those that occur in records, the most frequent first
 * @param suggestions aliases and contacts that may be this person, but do not count until the user links them
 */
public record LinkedPerson(String id, String name, List<Alias> contacts, List<Alias> aliases, List<Alias> suggestions)
        implements BusMessage {

    /** Why an alias belongs to a person, or is suggested. */
    public enum Reason {
        /** It is the person's own ID, or another spelling of that number. */
        SELF,
        /** A contact card has the address or number. */
        CARD,
        /** The full name is the same. */
        NAME,
        /** The user has linked it. */
        EDIT,
        /** An export says that the user has sent messages under it. */
        SENT,
        /** It is the most frequent address of a mailbox that has no labels. */
        FREQUENT,
        /** Only the first name is the same. */
        FIRST_NAME
    }

    /**
     * An email address, a phone number, a name in one source, or a contact.
     *
     * @param name the one that most of its records have, or empty
     * @param sources {@code email}, {@code calendar}, {@code photos} or chat services; none for a contact
     */
    public record Alias(String id, PersonId.Type type, String name, List<String> sources, int records, Reason reason) {}
}
