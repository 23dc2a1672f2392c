package datapunk.lake.search.people;

import datapunk.lake.bus.mail.ContactApi;
import datapunk.lake.bus.store.PersonId;
import datapunk.lake.model.correction.Correction.LinkPerson;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Keeps an account's last rosters until the data changes or the heap runs short. Thread-safe. */
public final class RosterCache {
    private final Map<Object, SoftReference<PeopleRoster>> byRights = new HashMap<>();
    private SoftReference<Object> state = new SoftReference<>(List.of());

    /** Returns the current roster for a caller. Blocks. */
    public PeopleRoster read(VisibleRecords records) throws IOException {
        return read(records, records.snapshot().readContacts());
    }

    private synchronized PeopleRoster read(VisibleRecords records, ContactApi.Contacts contacts) throws IOException {
        Object current = List.of(records.snapshot().identifyItems(), contacts);
        if (!current.equals(state.get())) {
            byRights.clear();
            state = new SoftReference<>(current);
        }
        SoftReference<PeopleRoster> kept = byRights.get(records.identifyRights());
        PeopleRoster roster = kept == null ? null : kept.get();
        if (roster == null) {
            // Links are part of the address book, except for those that say who the user is.
            List<LinkPerson> links = contacts.links().stream()
                    .filter(link -> records.hasContacts() || link.person().equals(PersonId.ME.text()))
                    .toList();
            roster = new PeopleRoster(
                    records,
                    new LinkedContacts(contacts.index().retain(records.selectCards()), links),
                    records.hasContacts() ? contacts.ownBirthday() : Optional.empty());
            byRights.put(records.identifyRights(), new SoftReference<>(roster));
        }
        return roster;
    }
}
