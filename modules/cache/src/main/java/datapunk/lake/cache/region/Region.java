package datapunk.lake.cache.region;

import datapunk.lake.cache.policy.Policies;
import datapunk.lake.cache.policy.Policy;
import datapunk.lake.cache.policy.ValueCost;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Values within a limit of bytes. A {@link Policy} decides which of the values loaded for users stay. Prefetched values
 * wait in the staging area, first in first out, and move to the policy when a user first reads them. So they never
 * evict a value that somebody has read. Both parts together stay within the limit after every operation. Expired values
 * are never found. For one thread.
 *
 * @param <K> keys with equals and hashCode
 */
public final class Region<K, V> {
    /** Reads of each key that are repeated for a new policy. */
    private static final int REPLAYED_READS = 3;

    /** In order of arrival, which is the order in which they expire. */
    private final LinkedHashMap<K, RegionEntry<V>> entries = new LinkedHashMap<>();

    private final StagingArea<K> stagingArea = new StagingArea<>();
    private final RegionCounters counters = new RegionCounters();
    private final LongSupplier millis;
    private final RemovalListener<K> listener;
    private RegionConfig config;
    private boolean warming = true;
    private Policy<K> policy;

    /** An empty region. @param millis a clock that only grows @param listener called for every removed value */
    public Region(RegionConfig config, LongSupplier millis, RemovalListener<K> listener) {
        this.config = config;
        this.millis = millis;
        this.listener = listener;
        this.policy = Policies.of(config.policy(), policyBound(), millis);
    }

    private long stagingBound() {
        return warming ? config.stagingBytes() : 0;
    }

    private long policyBound() {
        return config.bytes() - stagingBound();
    }

    /** The value for a user. Counts as a hit or a miss. */
    public Optional<V> get(K key) {
        expire();
        RegionEntry<V> found = entries.get(key);
        if (found == null) {
            counters.miss();
            return Optional.empty();
        }
        counters.hit(found);
        found.read(millis.getAsLong());
        if (stagingArea.remove(key)) {
            admit(key, found.valueCost);
        } else {
            policy.hit(key);
        }
        return Optional.of(found.value);
    }

    /** Keeps a value that was loaded for a user. Replaces an older one. */
    public PutResult put(K key, V value, ValueCost valueCost) {
        expire();
        discard(key);
        counters.loaded(valueCost.bytes());
        if (valueCost.bytes() > config.maxEntryBytes()) {
            counters.tooLarge();
            return PutResult.TOO_LARGE;
        }
        entries.put(key, new RegionEntry<>(value, valueCost, millis.getAsLong(), false));
        return admit(key, valueCost);
    }

    /** Keeps a prefetched value, until newer ones need the staging area. Replaces an older one. */
    public PutResult stage(K key, V value, ValueCost valueCost) {
        expire();
        boolean wasAdmitted = policy.contains(key);
        discard(key);
        if (stagingBound() == 0) {
            return PutResult.NOT_ADMITTED;
        }
        if (valueCost.bytes() > Math.min(config.maxEntryBytes(), stagingBound())) {
            counters.tooLarge();
            return PutResult.TOO_LARGE;
        }
        entries.put(key, new RegionEntry<>(value, valueCost, millis.getAsLong(), true));
        if (wasAdmitted) {
            return admit(key, valueCost);
        }
        makeRoom(stagingBound() - valueCost.bytes());
        stagingArea.add(key, valueCost.bytes());
        return PutResult.KEPT;
    }

    /** The value for this key. Does not count as a request. */
    public Optional<V> peek(K key) {
        expire();
        return Optional.ofNullable(entries.get(key)).map(entry -> entry.value);
    }

    /** Whether there is a value for this key. Does not count as a request. */
    public boolean contains(K key) {
        expire();
        return entries.containsKey(key);
    }

    /** Figures of the value for this key. Does not count as a request. */
    public Optional<RemovalListener.EntryStats> entryStats(K key) {
        expire();
        return Optional.ofNullable(entries.get(key)).map(h -> h.stats(millis.getAsLong()));
    }

    /** Removes a value that is no longer valid. @return whether it was there */
    public boolean remove(K key) {
        expire();
        return drop(key, RemovalReason.INVALIDATED);
    }

    /** Removes values that are no longer valid. @return how many */
    public int removeIf(Predicate<? super K> condition) {
        expire();
        int before = entries.size();
        for (Iterator<Map.Entry<K, RegionEntry<V>>> all = entries.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<K, RegionEntry<V>> entry = all.next();
            if (condition.test(entry.getKey())) {
                all.remove();
                untrack(entry.getKey());
                notifyRemoved(entry.getKey(), entry.getValue(), RemovalReason.INVALIDATED);
            }
        }
        return before - entries.size();
    }

    /**
     * Changes the settings. Cached values stay, as far as the limit allows. A new policy starts with the most read
     * values.
     */
    public void configure(RegionConfig other) {
        boolean policyChanged = !other.policy().equals(config.policy());
        config = other;
        if (policyChanged) {
            switchPolicy();
        }
        applyBounds();
        expire();
    }

    /** Sets whether values are prefetched at the moment. While they are not, the policy uses the staging area too. */
    public void warming(boolean on) {
        warming = on;
        applyBounds();
    }

    /** The current settings. */
    public RegionConfig config() {
        return config;
    }

    /** Counters and sizes. */
    public RegionStats stats() {
        expire();
        return counters.toStats(
                new RegionStats.Size(policy.bytes() + stagingArea.bytes(), stagingArea.bytes(), entries.size()));
    }

    /** The most read keys, in this order. */
    public List<K> hottest(int n) {
        expire();
        List<K> keys = new ArrayList<>(entries.keySet());
        keys.sort(hottestFirst());
        return List.copyOf(keys.subList(0, Math.min(n, keys.size())));
    }

    private void discard(K key) {
        entries.remove(key);
        untrack(key);
    }

    private Comparator<K> hottestFirst() {
        long now = millis.getAsLong();
        Map<K, Double> heats = new HashMap<>();
        entries.forEach((key, h) -> heats.put(key, h.heat(now)));
        return Comparator.comparingDouble((K key) -> -heats.getOrDefault(key, 0.0));
    }

    private PutResult admit(K key, ValueCost valueCost) {
        policy.admit(
                key,
                valueCost,
                evicted ->
                        removeEntry(evicted, evicted.equals(key) ? RemovalReason.NOT_ADMITTED : RemovalReason.EVICTED));
        return entries.containsKey(key) ? PutResult.KEPT : PutResult.NOT_ADMITTED;
    }

    /** Applies the current limits. Staged values that no longer fit move to the policy, if it has room. */
    private void applyBounds() {
        policy.resize(policyBound(), evicted -> removeEntry(evicted, RemovalReason.EVICTED));
        for (var key = stagingArea.oldestBeyond(stagingBound());
                key.isPresent();
                key = stagingArea.oldestBeyond(stagingBound())) {
            unstage(key.get());
        }
    }

    private void unstage(K key) {
        RegionEntry<V> oldest = entries.get(key);
        stagingArea.remove(key);
        if (oldest != null && policy.bytes() + oldest.valueCost.bytes() <= policyBound()) {
            admit(key, oldest.valueCost);
        } else {
            drop(key, RemovalReason.UNREAD);
        }
    }

    private void makeRoom(long room) {
        for (var key = stagingArea.oldestBeyond(room); key.isPresent(); key = stagingArea.oldestBeyond(room)) {
            drop(key.get(), RemovalReason.UNREAD);
        }
    }

    /**
     * Moves the values to a new policy: the most read ones that fit, and the hottest last, so that they count as
     * newest.
     */
    private void switchPolicy() {
        List<K> keys = new ArrayList<>(entries.keySet());
        keys.removeIf(stagingArea::contains);
        keys.sort(hottestFirst());
        policy = Policies.of(config.policy(), policyBound(), millis);
        List<K> fitting = new ArrayList<>();
        long room = policyBound();
        for (K key : keys) {
            RegionEntry<V> value = entries.get(key);
            if (value != null && value.valueCost.bytes() <= room) {
                room -= value.valueCost.bytes();
                fitting.add(key);
            } else {
                removeEntry(key, RemovalReason.EVICTED);
            }
        }
        for (K key : fitting.reversed()) {
            RegionEntry<V> value = entries.get(key);
            if (value != null) {
                admit(key, value.valueCost);
                LongStream.range(0, Math.min(value.reads, REPLAYED_READS)).forEach(read -> policy.hit(key));
            }
        }
    }

    private void expire() {
        long ttl = config.ttl().toMillis();
        if (ttl == 0) {
            return;
        }
        long expiredBefore = millis.getAsLong() - ttl;
        for (var first = entries.firstEntry();
                first != null && first.getValue().storedAt <= expiredBefore;
                first = entries.firstEntry()) {
            drop(first.getKey(), RemovalReason.EXPIRED);
        }
    }

    private boolean drop(K key, RemovalReason reason) {
        untrack(key);
        return removeEntry(key, reason);
    }

    /** Removes a value that the policy no longer holds. */
    private boolean removeEntry(K key, RemovalReason reason) {
        RegionEntry<V> evicted = entries.remove(key);
        if (evicted != null) {
            notifyRemoved(key, evicted, reason);
        }
        return evicted != null;
    }

    private void untrack(K key) {
        if (!stagingArea.remove(key)) {
            policy.remove(key);
        }
    }

    private void notifyRemoved(K key, RegionEntry<V> evicted, RemovalReason reason) {
        counters.removed(reason);
        listener.removed(key, reason, evicted.stats(millis.getAsLong()));
    }
}
