package datapunk.lake.store.query.ways;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Scheduler;
import datapunk.lake.model.Owner;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.ways.Detail;
import datapunk.lake.store.ways.Traffic;
import io.vertx.sqlclient.Row;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Keeps the traces of cells for a few seconds. The dozen tiles of one screen need mostly the same cells, which are
 * therefore read and bounded only once.
 */
final class CellCache {
    private static final int MAX_BYTES = 8 << 20;
    private static final int BYTES_PER_ENTRY = 400;

    private final Cache<Cell, List<BoundedPack>> cells = Caffeine.newBuilder()
            .maximumWeight(MAX_BYTES)
            .<Cell, List<BoundedPack>>weigher((_, packs) -> BYTES_PER_ENTRY
                    + packs.stream().mapToInt(BoundedPack::estimateBytes).sum())
            .softValues()
            .expireAfterWrite(Duration.ofSeconds(5))
            .scheduler(Scheduler.systemScheduler())
            .build();

    /** The traces of one cell. The version changes whenever they do. */
    record Cell(Owner owner, Traffic traffic, Detail detail, int number, String version) {}

    /** Lists those of some cells that have traces, in the order of their numbers. */
    static List<Cell> list(LakeSnapshot snapshot, Traffic traffic, Detail detail, List<Integer> numbers) {
        return snapshot.rows("ways_version", traffic.code(), detail.zoom(), LakeSnapshot.ints(numbers)).stream()
                .map(row -> new Cell(snapshot.owner(), traffic, detail, row.getInteger(0), row.getString(1)))
                .toList();
    }

    /** Returns the packs of cells that {@link #list} has found in this snapshot, by cell and month. */
    List<BoundedPack> read(LakeSnapshot snapshot, List<Cell> wanted) {
        Map<Cell, List<BoundedPack>> found = cells.getAll(wanted, missing -> load(snapshot, missing));
        return wanted.stream()
                .flatMap(cell -> Objects.requireNonNull(found.get(cell)).stream())
                .toList();
    }

    private static Map<Cell, List<BoundedPack>> load(LakeSnapshot snapshot, Set<? extends Cell> missing) {
        Map<Integer, Cell> byNumber = new HashMap<>();
        missing.forEach(cell -> byNumber.put(cell.number(), cell));
        Cell any = missing.iterator().next();
        Map<Cell, List<BoundedPack>> packs = new HashMap<>();
        for (Row row : snapshot.rows(
                "ways", any.traffic().code(), any.detail().zoom(), LakeSnapshot.ints(List.copyOf(byNumber.keySet())))) {
            packs.computeIfAbsent(Objects.requireNonNull(byNumber.get(row.getInteger(1))), _ -> new ArrayList<>())
                    .add(new BoundedPack(LakeSnapshot.bytes(row, 0)));
        }
        return packs;
    }

    void clear() {
        cells.invalidateAll();
    }
}
