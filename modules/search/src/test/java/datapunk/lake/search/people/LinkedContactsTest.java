package datapunk.lake.search.people;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import datapunk.lake.bus.mail.ContactApi.ContactEntry;
import datapunk.lake.bus.mail.ContactApi.ContactIndex;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.PersonId;
import datapunk.lake.model.correction.Correction.LinkPerson;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** What holds after any sequence of links. */
class LinkedContactsTest {
    /** An address book in which every contact exists, and none has an address. */
    private record AnyContact() implements ContactIndex {
        @Override
        public List<ContactEntry> search(String query) {
            return List.of();
        }

        @Override
        public List<String> find(PersonId id) {
            return id.isAlias() ? List.of() : List.of(id.text());
        }

        @Override
        public boolean isSameNumber(PersonId one, PersonId other) {
            return one.equals(other);
        }

        @Override
        public List<UUID> listCards(UUID card) {
            return List.of(card);
        }

        @Override
        public ContactIndex retain(Predicate<UUID> cards) {
            return this;
        }
    }

    @Test
    void theLastEditHoldsAndNoContactBelongsToAnAlias() {
        List<PersonId> ids = new ArrayList<>(List.of(PersonId.ME));
        for (int i = 0; i < 4; i++) {
            ids.add(LinkedContacts.toId(new ItemId(ItemId.NO_TIME, new UUID(0, i)).text()));
            ids.add(PersonId.parse("whatsapp:Name " + i).orElseThrow());
        }
        for (int seed = 0; seed < 100; seed++) {
            var random = new Random(seed);
            List<LinkPerson> edits = new ArrayList<>();
            while (edits.size() < 25) {
                int index = random.nextInt(1, ids.size());
                PersonId other = ids.get(index);
                PersonId person = ids.get((index + random.nextInt(1, ids.size())) % ids.size());
                edits.add(new LinkPerson(person.text(), other.text(), random.nextInt(3) > 0));
                var contacts = new LinkedContacts(new AnyContact(), edits);
                assertEquals(
                        edits.getLast().isSame(),
                        contacts.findRoot(person).equals(contacts.findRoot(other)),
                        edits::toString);
                assertEquals(PersonId.ME, contacts.findRoot(PersonId.ME));
                assertFalse(
                        ids.stream()
                                .anyMatch(id ->
                                        !id.isAlias() && contacts.findRoot(id).isAlias()),
                        edits::toString);
            }
        }
    }
}
