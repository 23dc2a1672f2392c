package datapunk.lake.search.people;

import datapunk.lake.bus.mail.ContactApi.ContactEntry;
import datapunk.lake.bus.mail.ContactApi.ContactIndex;
import datapunk.lake.bus.store.PersonId;
import datapunk.lake.model.correction.Correction.LinkPerson;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The address book after the user's edits. Links form trees, so unlinking a merged contact takes its own links with it,
 * and linking an alias a second time moves it instead of merging two people. Edits of missing contacts have no effect.
 */
final class LinkedContacts {
    private final ContactIndex index;
    private final List<ContactEntry> entries;
    private final Map<PersonId, PersonId> parents = new HashMap<>();
    private final Map<PersonId, Set<PersonId>> rejections = new HashMap<>();
    private final Set<PersonId> edited = new HashSet<>();
    private final Map<String, Set<PersonId>> byName = new HashMap<>();

    LinkedContacts(ContactIndex index, List<LinkPerson> edits) {
        this.index = index;
        this.entries = index.search("");
        for (LinkPerson edit : edits) {
            findCurrent(edit.person())
                    .ifPresent(person -> findCurrent(edit.other())
                            .filter(other -> !other.equals(person))
                            .ifPresent(other -> apply(person, other, edit.isSame())));
        }
        for (ContactEntry contact : entries) {
            contact.names()
                    .forEach(name -> byName.computeIfAbsent(PersonNames.fold(name), _ -> new HashSet<>(2))
                            .add(findRoot(toId(contact.id()))));
        }
        byName.remove("");
    }

    static PersonId toId(String contact) {
        return new PersonId(PersonId.Type.CONTACT, contact);
    }

    /** A contact's ID changes when a more detailed card arrives. */
    private Optional<PersonId> findCurrent(String text) {
        return PersonId.parse(text)
                .flatMap(id -> id.type() == PersonId.Type.CONTACT
                        ? index.find(id).stream().findFirst().map(LinkedContacts::toId)
                        : Optional.of(id));
    }

    private void apply(PersonId person, PersonId other, boolean isSame) {
        edited.add(person);
        edited.add(other);
        PersonId root = findRoot(person);
        if (!isSame) {
            separate(person, other);
        } else if (root.isAlias() && !other.isAlias()) {
            attach(root, other);
        } else if (!root.equals(findRoot(other))) {
            attach(other, other.isAlias() ? person : root);
        }
    }

    private void attach(PersonId child, PersonId parent) {
        parents.put(child, parent);
        rejections
                .getOrDefault(child, new HashSet<>())
                .removeIf(other -> findRoot(other).equals(findRoot(parent)));
    }

    private void separate(PersonId person, PersonId other) {
        PersonId root = findRoot(other);
        if (root.isAlias() || root.equals(findRoot(person))) {
            parents.remove(other);
        }
        if (findRoot(person).equals(other)) {
            parents.remove(person);
        }
        rejections.computeIfAbsent(other, _ -> new HashSet<>()).add(person);
        rejections.computeIfAbsent(person, _ -> new HashSet<>()).add(other);
    }

    ContactIndex index() {
        return index;
    }

    List<ContactEntry> entries() {
        return entries;
    }

    /** What an ID is linked to in the end. That is an alias only if the links reach neither a contact nor the user. */
    PersonId findRoot(PersonId id) {
        PersonId root = id;
        for (PersonId parent = parents.get(id); parent != null; parent = parents.get(parent)) {
            root = parent;
        }
        return root;
    }

    boolean isEdited(PersonId id) {
        return edited.contains(id);
    }

    /** Whether the user has said that an alias or a contact is not this person. */
    boolean isRejected(PersonId id, PersonId person) {
        return rejections.getOrDefault(id, Set.of()).stream()
                .map(this::findRoot)
                .anyMatch(findRoot(person)::equals);
    }

    /** The aliases of which the user has said that they are not this person's. */
    List<PersonId> listRejected(PersonId person) {
        return rejections.keySet().stream()
                .filter(id -> id.isAlias() && isRejected(id, person))
                .toList();
    }

    /** The people who have a card with this ID, address or number. */
    List<PersonId> findByCard(PersonId id) {
        return index.find(id).stream()
                .map(contact -> findRoot(toId(contact)))
                .distinct()
                .filter(person -> !id.isAlias() || !isRejected(id, person))
                .toList();
    }

    /** The people who have a card with this name. */
    Set<PersonId> findByName(String name) {
        return byName.isEmpty() ? Set.of() : byName.getOrDefault(PersonNames.fold(name), Set.of());
    }
}
