package datapunk.lake.media.work;

import datapunk.lake.media.catalogue.Catalogue;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.job.Job;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** Removes the locations, thumbnails and copies of items that are gone, and lists the documents of new ones. */
final class Cleanup {
    private static final int DAYS_AT_ONCE = 200;

    private record Day(long generation, int epoch, int stream, int day) {}

    private final Workspace workspace;
    private final Catalogue catalogue;

    Cleanup(Workspace workspace) {
        this.workspace = workspace;
        this.catalogue = workspace.catalogue();
    }

    /**
     * Follows imports, undo, removal and deletion, and returns whether any day has changed. Progress is recorded last, so
     * that a kill only repeats the work.
     */
    boolean run(Owner owner) throws IOException {
        List<Day> days = catalogue.read(
                "changed_days",
                row -> new Day(row.getLong(0), row.getInteger(1), row.getInteger(2), row.getInteger(3)),
                owner.shard());
        for (int from = 0; from < days.size(); from += DAYS_AT_ONCE) {
            List<Day> some = days.subList(from, Math.min(days.size(), from + DAYS_AT_ONCE));
            Integer[] streams = some.stream().map(Day::stream).toArray(Integer[]::new);
            Integer[] numbers = some.stream().map(Day::day).toArray(Integer[]::new);
            removeAll("remove_gone", owner.shard(), streams, numbers);
            catalogue.write("documents_add", owner.shard(), streams, numbers);
        }
        List<UUID> undone = catalogue.read("undone", row -> row.getUUID(0), owner.shard());
        if (!undone.isEmpty()) {
            removeLocations(owner, catalogue.read("undone_uploads", row -> row.getUUID(0), owner.shard()));
        }
        if (!days.isEmpty() || !undone.isEmpty()) {
            removeOrphans(owner);
        }
        if (!undone.isEmpty()) {
            catalogue.write("remove_scans", owner.shard(), undone.toArray(UUID[]::new));
        }
        if (!days.isEmpty()) {
            catalogue.write(
                    "advance",
                    owner.shard(),
                    days.getFirst().generation(),
                    days.getFirst().epoch());
        }
        return !days.isEmpty();
    }

    /** Removes all locations in some sources. */
    void removeLocations(Owner owner, List<UUID> sources) throws IOException {
        removeAll("remove_files", owner.shard(), sources.toArray(UUID[]::new));
    }

    /** Removes the thumbnails and sources that have no location. */
    void removeOrphans(Owner owner) throws IOException {
        removeAll("remove_thumbnails", owner.shard());
        int removed;
        do {
            removed = catalogue.write("remove_empty_sources", owner.shard(), workspace.storePlace());
        } while (removed > 0);
    }

    /** Repeats a statement until it returns no more items. */
    private void removeAll(String statement, Object... parameters) throws IOException {
        List<UUID> items;
        do {
            items = Job.await(() -> catalogue.update(statement, row -> row.getUUID(0), parameters));
            workspace.cache().remove(Set.copyOf(items));
        } while (!items.isEmpty());
    }
}
