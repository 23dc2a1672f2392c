package datapunk.lake.mail.header;

import java.util.HashMap;
import java.util.Map;

/** Groups keys that are connected directly or through others (union-find). */
public final class DisjointSets<K> {
    private final Map<K, K> parents = new HashMap<>();

    /** Puts two keys into one group. */
    public void join(K first, K second) {
        K root = root(first);
        K other = root(second);
        if (!root.equals(other)) {
            parents.put(other, root);
        }
    }

    /** The key that represents the group of this one. */
    public K root(K key) {
        K root = key;
        for (K parent = parents.get(root); parent != null; parent = parents.get(root)) {
            root = parent;
        }
        for (K at = key; at != null && !at.equals(root); ) {
            at = parents.put(at, root);
        }
        return root;
    }
}
