package datapunk.lake.cache.coherence;

import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.StoreApi.MissedChanges;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The recent changes of every owner's lake, without gaps. They show whether an answer computed at an older generation
 * is still valid. Hints of newer generations, from Redis or from another process, are kept apart from what is known:
 * they only make the process poll the change log. For one thread.
 */
public final class ChangeHistory {
    /** Changes kept for each owner, as many as the change log keeps. */
    private static final int MAX_CHANGES = 512;
    /** Bytes of changes kept for each owner. */
    private static final long MAX_BYTES = 8 << 20;

    private final Map<Integer, OwnerHistory> owners = new HashMap<>();

    /**
     * All changes in (floor, applied] are known. Answers older than the floor cannot be checked and count as invalid.
     */
    private static final class OwnerHistory {
        final NavigableMap<Long, Change> changes = new TreeMap<>();
        long floor;
        long applied;
        long hinted;
        long bytes;

        void resetTo(long generation) {
            changes.clear();
            bytes = 0;
            floor = generation;
            applied = generation;
        }

        void add(Change change) {
            changes.put(change.generation(), change);
            applied = change.generation();
            bytes += change.bytes();
            while (changes.size() > MAX_CHANGES || bytes > MAX_BYTES) {
                Change oldest = changes.pollFirstEntry().getValue();
                bytes -= oldest.bytes();
                floor = oldest.generation();
            }
        }
    }

    /** Whether anything is known of the owner. */
    public boolean knows(int shard) {
        return owners.containsKey(shard);
    }

    /** The generation up to which all changes are known; 0 for an unknown owner. */
    public long applied(int shard) {
        OwnerHistory history = owners.get(shard);
        return history == null ? 0 : history.applied;
    }

    /** Records a hint that the owner's lake has reached at least this generation. @return whether that is new */
    public boolean recordHint(int shard, long generation) {
        OwnerHistory history = owners.get(shard);
        if (history == null || generation <= history.hinted || generation <= history.applied) {
            return false;
        }
        history.hinted = generation;
        return true;
    }

    /** The newest generation that is known or hinted at. */
    public long newestHinted(int shard) {
        OwnerHistory history = owners.get(shard);
        return history == null ? 0 : Math.max(history.hinted, history.applied);
    }

    /** Whether there are hints of changes that are not known yet. */
    public boolean isBehind(int shard) {
        return newestHinted(shard) > applied(shard);
    }

    /**
     * Applies a published change. If changes before it are missing, it counts as a change of everything.
     *
     * @return the change to apply to cached answers
     */
    public Change apply(Change change) {
        OwnerHistory history = owners.get(change.owner().shard());
        if (history == null) {
            return change;
        }
        long generation = change.generation();
        if (change.isEverything()) {
            if (generation < history.applied) {
                history.hinted = 0;
            }
            history.resetTo(generation);
        } else if (generation == history.applied + 1 || history.applied == 0) {
            history.add(change);
        } else if (generation > history.applied) {
            history.resetTo(generation);
            return Change.everything(change.owner(), generation).withErased(change.isErased());
        }
        return change;
    }

    /**
     * Applies the result of a poll of the change log.
     *
     * @param hinted {@link #newestHinted} when the poll began: a hint that the database does not confirm is dropped
     * @return the changes that were not known yet, to apply to cached answers
     */
    public List<Change> catchUp(MissedChanges missedChanges, long hinted) {
        int shard = missedChanges.owner().shard();
        OwnerHistory history = owners.get(shard);
        if (history == null) {
            owners.put(shard, start(missedChanges));
            return List.of();
        }
        List<Change> newChanges = missedChanges.changes().stream()
                .filter(change -> change.generation() > applied(shard))
                .map(this::apply)
                .toList();
        if (history.hinted <= hinted) {
            history.hinted = 0;
        }
        recordHint(shard, missedChanges.generation());
        return newChanges;
    }

    private static OwnerHistory start(MissedChanges missedChanges) {
        var history = new OwnerHistory();
        history.resetTo(missedChanges.generation());
        List<Change> window = missedChanges.changes();
        long first = window.isEmpty() ? 0 : window.getFirst().generation();
        if (!window.isEmpty() && missedChanges.generation() - first + 1 == window.size()) {
            history.floor = first - 1;
            window.forEach(history::add);
        }
        return history;
    }

    /** Whether an answer computed at this generation is still valid, as far as is known. When in doubt, it is not. */
    public boolean isValid(Question question, long generation) {
        OwnerHistory history = owners.get(question.owner().shard());
        if (history == null || generation > history.applied || generation < history.floor) {
            return false;
        }
        for (Change change : history.changes.tailMap(generation, false).values()) {
            if (change.affects(question)) {
                return false;
            }
        }
        return true;
    }

    /**
     * The newest generation known to have changed the answer, 0 if there is none. It is part of the answer's key in
     * Redis: processes that know the same changes use the same key. A process that knows fewer changes may find an
     * older answer, and {@link #isValid} rejects it.
     */
    public long version(Question question) {
        OwnerHistory history = owners.get(question.owner().shard());
        if (history == null) {
            return 0;
        }
        for (Change change : history.changes.descendingMap().values()) {
            if (change.affects(question)) {
                return change.generation();
            }
        }
        return 0;
    }
}
