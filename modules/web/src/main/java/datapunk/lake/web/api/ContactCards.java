package datapunk.lake.web.api;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.mail.ContactApi;
import datapunk.lake.bus.search.PeopleApi;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.removal.RemovalApi;
import datapunk.lake.model.kind.KindGroup;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the contact cards that People shows as one person, so that they are hidden or deleted together. */
record ContactCards(Bus bus) {
    /** Adds the other cards of each selected person. A card that is selected itself remains an entry of its own. */
    Future<RemovalApi.Selection> addTo(RemovalApi.Selection selection) {
        List<ItemId> undated =
                selection.ids().stream().filter(id -> !id.hasTime()).distinct().toList();
        if (undated.isEmpty()) {
            return Future.succeededFuture(selection);
        }
        return bus.ask(ContactApi.READ, new ContactApi.ReadContacts(selection.owner()))
                .compose(contacts -> {
                    Set<ItemId> taken = new HashSet<>(undated);
                    Map<ItemId, List<ItemId>> others = new HashMap<>();
                    Future<?> last = Future.succeededFuture();
                    for (ItemId id : undated) {
                        last = last.compose(_ -> listMerged(selection, contacts, id))
                                .map(merged -> {
                                    List<ItemId> cards = merged.stream()
                                            .flatMap(contact -> contacts.index().listCards(contact.item()).stream())
                                            .map(card -> new ItemId(ItemId.NO_TIME, card))
                                            .filter(card -> !taken.contains(card))
                                            .toList();
                                    taken.addAll(cards);
                                    others.put(id, cards);
                                    return cards;
                                });
                    }
                    return last.map(_ -> new RemovalApi.Selection(
                            selection.owner(), selection.ids(), selection.zone(), Map.copyOf(others)));
                });
    }

    /** Lists a contact with those that the user has merged into it. */
    private Future<List<ItemId>> listMerged(RemovalApi.Selection selection, ContactApi.Contacts contacts, ItemId id) {
        if (contacts.links().isEmpty() || contacts.index().listCards(id.item()).isEmpty()) {
            return Future.succeededFuture(List.of(id));
        }
        var request =
                new PeopleApi.ReadPerson(selection.owner(), Set.of(KindGroup.values()), id.text(), selection.zone());
        return bus.ask(PeopleApi.RESOLVE, request)
                .map(person -> person.id().equals(id.text())
                        ? person.contacts().stream()
                                .flatMap(contact -> ItemId.parse(contact.id()).stream())
                                .toList()
                        : List.of(id));
    }
}
