package datapunk.lake.bus.search;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.removal.SelectionApi;
import datapunk.lake.bus.store.removal.SelectionApi.Preview;
import datapunk.lake.bus.store.removal.SelectionApi.SelectedItem;
import datapunk.lake.bus.store.removal.Spared;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The call of {@code search} that turns a search or a person into a list of items. */
public final class MatchApi {
    /**
     * Lists the items, with the counts of a preview. The faults are those of a search or a person, {@code record-unknown}
     * and {@code selection-too-large}.
     */
    public static final Call<FindItems, FoundItems> FIND = new Call<>("search.items.find", Duration.ofMinutes(2));

    private MatchApi() {}

    /**
     * Requests the results of a search that have all its words, everything about a person, and the results with some IDs.
     */
    public record FindItems(
            Owner owner,
            Optional<SearchRequest> search,
            Optional<PersonChoice> person,
            List<ItemId> ids,
            Limits limits,
            ZoneId zone)
            implements BusMessage {}

    /**
     * A person, and which of the offers about them are taken.
     *
     * @param idOrName as for {@link PeopleApi#RESOLVE}
     * @param aliases the IDs of some of {@link Offers#aliases}; fault {@code alias-unknown}
     */
    public record PersonChoice(String idOrName, List<String> aliases, boolean withMentions, boolean withFirstName) {}

    /** What else may be a person's. It is not stored, because it has names. */
    public record Offers(String firstName, List<OfferedAlias> aliases) {}

    /** A name, an address or a contact that may be the person, with the number of items that it adds. */
    public record OfferedAlias(String id, String name, List<String> sources, int items, boolean included) {}

    /**
     * What is left out.
     *
     * @param except the IDs of results
     * @param withPartial whether to include the results that have only some of the words, or a similar spelling
     * @param withShared whether to include a person's emails, appointments and photos that also have other people
     */
    public record Limits(
            List<ItemId> except, Set<ObservationKind> exceptKinds, boolean withPartial, boolean withShared) {}

    /** The items, in no order. A person has aliases only if none of their records is left out. */
    public record FoundItems(
            List<SelectedItem> items,
            Preview preview,
            Spared spared,
            Optional<SelectionApi.Subject> person,
            Optional<Offers> offers)
            implements BusMessage {}
}
