package datapunk.lake.formats.bank;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Remembers the results of a slow function whose argument rarely changes within a file. */
final class BoundedCache<K, V> {
    private static final int MAX_SIZE = 100;

    private final Map<K, V> results = new HashMap<>();

    V get(K key, Function<K, V> compute) {
        if (results.size() > MAX_SIZE) {
            results.clear();
        }
        return results.computeIfAbsent(key, compute);
    }

    int size() {
        return results.size();
    }
}
