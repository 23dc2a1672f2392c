package datapunk.lake.store.removal.selection;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.removal.SelectionApi.Preview;
import datapunk.lake.bus.store.removal.SelectionApi.SelectedItem;
import datapunk.lake.bus.store.removal.Spared;
import datapunk.lake.store.day.BookingVersions;
import datapunk.lake.store.removal.expansion.Expansion;
import datapunk.lake.store.removal.expansion.Expansion.Reach;
import datapunk.lake.store.removal.expansion.Expansion.Role;
import datapunk.lake.store.removal.expansion.ItemState;
import datapunk.lake.store.removal.expansion.Part;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Adds to a preview what the selected items take along, batch by batch. Each item counts once, even if it is selected
 * itself and also belongs to two others.
 */
final class PreviewTally {
    private final Spared spared;
    private final Set<ItemId> counted = new HashSet<>();
    private final Set<ItemId> keptFiles = new HashSet<>();
    private final Map<Integer, Integer> weights = new HashMap<>();
    private final Map<String, Integer> kinds;
    private final Map<String, Integer> includes;
    private final Preview chosen;

    /** Starts with the preview of the members alone. */
    PreviewTally(StoredSelection selection, List<SelectedItem> members) {
        this.spared = selection.spared();
        this.chosen = selection.view().preview();
        this.kinds = new TreeMap<>(chosen.kinds());
        this.includes = new TreeMap<>(chosen.includes());
        members.forEach(member -> counted.add(Spared.identify(member.kind(), member.id())));
    }

    /** Counts what goes with the entries of a batch. */
    void add(Connection connection, int shard, SelectionBatch batch, Map<ItemId, List<ItemId>> entries)
            throws SQLException {
        var reach = new Reach(spared, true, true, counted::contains);
        var expansion = Expansion.of(connection, shard, entries, reach);
        expansion.getKeptFiles().stream()
                .filter(file -> file.isShared())
                .forEach(file -> keptFiles.add(identify(file.file())));
        if (expansion.getClaims().keySet().stream().map(PreviewTally::identify).allMatch(counted::contains)) {
            return;
        }
        Map<ItemId, Integer> positions = new HashMap<>();
        batch.members().forEach(member -> positions.putIfAbsent(member.findEntry(), member.position()));
        Map<Part, ItemState> states = expansion.readStates();
        for (Part part : expansion.listCompanions(states)) {
            if (counted.add(identify(part))) {
                var claim = Objects.requireNonNull(expansion.getClaims().get(part));
                int position = positions.getOrDefault(claim.entry(), batch.end());
                weights.put(position, weights.getOrDefault(position, 1) + 1);
                kinds.merge(part.stream().kind().code(), 1, Integer::sum);
                includes.merge(nameReason(part, claim.role()), 1, Integer::sum);
                if (Objects.requireNonNull(states.get(part)).isHidden()) {
                    includes.merge("hidden", 1, Integer::sum);
                }
            }
        }
    }

    /** A booking that is hidden with its email is among the email's own items. */
    private static String nameReason(Part part, Role role) {
        return role.isAttachment()
                ? "attachments"
                : BookingVersions.applyTo(part.stream().kind()) ? "bookings" : "copies";
    }

    private static ItemId identify(Part part) {
        return Spared.identify(part.stream().kind(), part.publicId());
    }

    /** How many items each member stands for, by its position. Those that take nothing along are left out. */
    Map<Integer, Integer> getWeights() {
        return weights;
    }

    Preview toPreview() {
        Map<String, Integer> stays = new TreeMap<>(chosen.stays());
        keptFiles.removeAll(counted);
        if (!keptFiles.isEmpty()) {
            stays.put("attachments", keptFiles.size());
        }
        return new Preview(kinds, includes, stays, chosen.indexing());
    }
}
