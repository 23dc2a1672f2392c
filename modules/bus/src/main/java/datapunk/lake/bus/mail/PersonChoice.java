package datapunk.lake.bus.mail;

import datapunk.lake.bus.store.PersonId;
import java.util.List;

/** The person whose threads or conversations are listed. */
public sealed interface PersonChoice {
    /** The ID of a contact, an email address or a phone number, which only the contact cards expand. */
    record ByCard(String person) implements PersonChoice {}

    /** Exactly these aliases, which the caller has resolved. */
    record ByAliases(List<PersonId> aliases) implements PersonChoice {}
}
