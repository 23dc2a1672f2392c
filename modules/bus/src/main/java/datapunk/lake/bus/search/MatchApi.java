package datapunk.lake.bus.search;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.removal.SelectionApi.Preview;
import datapunk.lake.bus.store.removal.SelectionApi.SelectedItem;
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
     *
     * @param person as for {@link PeopleApi#RESOLVE}
     */
    public record FindItems(
            Owner owner,
            Optional<SearchRequest> search,
            Optional<String> person,
            List<ItemId> ids,
            Limits limits,
            ZoneId zone)
            implements BusMessage {}

    /**
     * What is left out.
     *
     * @param except the IDs of results
     * @param withPartial whether to include the results that have only some of the words, or a similar spelling
     * @param withShared whether to include a person's emails, appointments and photos that also have other people
     */
    public record Limits(
            List<ItemId> except, Set<ObservationKind> exceptKinds, boolean withPartial, boolean withShared) {}

    /** The items, in no order. It has the aliases of a person only if none of their records is left out. */
    public record FoundItems(List<SelectedItem> items, Preview preview, List<String> aliases) implements BusMessage {}
}
