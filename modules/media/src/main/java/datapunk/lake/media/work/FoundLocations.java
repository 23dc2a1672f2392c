package datapunk.lake.media.work;

import datapunk.lake.media.catalogue.Catalogue;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.Owner;
import datapunk.lake.model.hash.ContentHashes;
import datapunk.lake.model.hash.ItemFamilies;
import datapunk.lake.pg.job.Job;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Collects the locations that a scan finds, and stores them under the IDs that the import gave their contents. */
final class FoundLocations {
    /** A location with the ID that its reader proposes. Most photos and videos are not hashed again. */
    private record Found(UUID proposed, Optional<ContentHashes> hashes, JsonObject row) {
        UUID family() {
            return hashes.map(ContentHashes::family).orElse(proposed);
        }
    }

    private record Member(UUID id, ContentHashes hashes) {}

    private final Workspace workspace;
    private final int shard;
    private final List<Found> pending = new ArrayList<>();

    FoundLocations(Workspace workspace, Owner owner) {
        this.workspace = workspace;
        this.shard = owner.shard();
    }

    /** Adds the row of an item's location. */
    void add(ItemRecord item, JsonObject row) {
        pending.add(new Found(item.id(), ContentHashes.find(item.attributes()), row));
    }

    int size() {
        return pending.size();
    }

    /** Stores the locations that were added since the last call, with their sources. */
    void store(Collection<JsonObject> sources) {
        var families = new ItemFamilies();
        Map<UUID, ContentHashes> storedHashes = new HashMap<>();
        for (Member member : readMembers()) {
            families.add(member.id(), member.hashes());
            storedHashes.put(member.id(), member.hashes());
        }
        List<JsonObject> separated = new ArrayList<>();
        for (Found found : pending) {
            ContentHashes hashes = found.hashes().orElse(storedHashes.get(found.proposed()));
            if (hashes != null && !hashes.checksums().isEmpty()) {
                UUID id = families.chooseId(found.proposed(), hashes);
                found.row()
                        .put("item", id.toString())
                        .put("checksum", hashes.checksums().getFirst().toString());
                if (!id.equals(found.proposed())) {
                    separated.add(found.row().put("former", found.proposed().toString()));
                }
            }
        }
        if (!separated.isEmpty()) {
            separate(separated);
        }
        workspace
                .catalogue()
                .write(
                        "scan_add",
                        shard,
                        Catalogue.json(sources.stream()),
                        Catalogue.json(pending.stream().map(Found::row)));
        pending.clear();
    }

    private List<Member> readMembers() {
        UUID[] families = pending.stream().map(Found::family).distinct().toArray(UUID[]::new);
        return workspace
                .catalogue()
                .read(
                        "scan_families",
                        row -> new Member(
                                row.getUUID("id"),
                                new ContentHashes(row.getUUID("family"), List.of(row.getArrayOfUUIDs("checksums")))),
                        shard,
                        families);
    }

    /** Takes these files away from the items with which an older reader has merged them. */
    private void separate(List<JsonObject> rows) {
        List<UUID> items = Job.await(() -> workspace
                .catalogue()
                .update("scan_separate", row -> row.getUUID(0), shard, Catalogue.json(rows.stream())));
        try {
            workspace.cache().remove(Set.copyOf(items));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
