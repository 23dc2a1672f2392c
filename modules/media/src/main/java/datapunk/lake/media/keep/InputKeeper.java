package datapunk.lake.media.keep;

import datapunk.lake.bus.store.InputState;
import datapunk.lake.media.work.AccountLanes;
import datapunk.lake.media.work.Copies;
import datapunk.lake.media.work.Workspace;
import datapunk.lake.model.Owner;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Copies the files of an account's ended imports, so that the user can delete them. Thread-safe. */
public final class InputKeeper implements AccountLanes.Task {
    /**
     * What the lake's settings allow.
     *
     * @param copiesEarlier whether the files that an earlier release has imported are copied
     * @param quota the bytes that a member's originals may take; 0 for no limit
     */
    public record Limits(boolean copiesEarlier, long quota) {}

    private final Workspace workspace;
    private final Copies packed;
    private final Limits limits;
    private final Consumer<Owner> copied;
    private final Set<Owner> triedMissing = ConcurrentHashMap.newKeySet();

    /** Calls {@code copied} whenever an account has new originals. */
    public InputKeeper(Workspace workspace, Copies packed, Limits limits, Consumer<Owner> copied) {
        this.workspace = workspace;
        this.packed = packed;
        this.limits = limits;
        this.copied = copied;
    }

    /** Makes the next run look for missing files again, as the first one does. */
    public void retry(Owner owner) {
        triedMissing.remove(owner);
    }

    /** How many files are about to be copied, of one import or of all. Blocks. */
    public long count(Owner owner, Optional<UUID> importId) {
        return workspace
                .catalogue()
                .read("keep_count", row -> row.getLong(0), owner.shard(), importId.orElse(null), workspace.places())
                .getFirst();
    }

    @Override
    public void run(Owner owner) throws IOException {
        boolean withMissing = triedMissing.add(owner);
        Set<String> tried = new HashSet<>();
        Deque<List<WaitingFile>> groups = listGroups(owner, withMissing, tried);
        if (groups.isEmpty()) {
            return;
        }
        var room = new Room(
                workspace.sources().stores(),
                owner,
                limits.quota(),
                packed.status(owner).bytes());
        while (!groups.isEmpty()) {
            if (copyBatch(owner, groups, room, tried)) {
                copied.accept(owner);
                // A new import does not wait for all the earlier ones.
                groups = listGroups(owner, withMissing, tried);
            }
        }
    }

    private Deque<List<WaitingFile>> listGroups(Owner owner, boolean withMissing, Set<String> tried) {
        return new ArrayDeque<>(
                workspace
                        .catalogue()
                        .read("keep_waiting", WaitingFile::of, owner.shard(), workspace.places(), withMissing)
                        .stream()
                        .filter(file -> !tried.contains(file.getGroup()))
                        .collect(Collectors.groupingBy(WaitingFile::getGroup, LinkedHashMap::new, Collectors.toList()))
                        .values());
    }

    private boolean copyBatch(Owner owner, Deque<List<WaitingFile>> groups, Room room, Set<String> tried)
            throws IOException {
        try (var batch =
                new CopyBatch(workspace, owner, groups.getFirst().getFirst().importId(), room)) {
            while (!groups.isEmpty()
                    && batch.accepts(groups.getFirst().getFirst().importId())) {
                List<WaitingFile> group = groups.removeFirst();
                tried.add(group.getFirst().getGroup());
                if (!limits.copiesEarlier() && group.getFirst().state().equals("earlier")) {
                    group.forEach(file -> batch.leave(file, InputState.DECLINED));
                } else {
                    batch.copy(group);
                }
            }
            return batch.commit();
        }
    }
}
