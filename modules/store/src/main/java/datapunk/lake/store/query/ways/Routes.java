package datapunk.lake.store.query.ways;

import java.util.Arrays;

/**
 * The ways that were probably taken between two fixes: where the person mostly goes, if that is hardly longer. Found by
 * Dijkstra's algorithm, for all pairs that begin at the same node at once.
 */
final class Routes {
    /** A way that is so many times longer than the straight line is not believed. */
    private static final double LONGEST = 2.2;
    /** Short ways may be longer than that by so many cells. */
    private static final double ALLOWANCE = 6;

    private static final int NONE = -1;

    private final Nodes nodes;
    private final Links links;
    private final int[] from;
    private int[] route = new int[1 << 12];
    private int size;

    private final float[] cost;
    private final int[] via;
    private final boolean[] isSettled;
    private final boolean[] isWanted;
    private int[] seen = new int[256];
    private int seenSize;
    private long[] queue = new long[256];
    private int queueSize;

    /** Finds the ways between pairs of nodes. */
    Routes(Nodes nodes, Links links, Pairs journeys) {
        this.nodes = nodes;
        this.links = links;
        from = new int[2 * journeys.size()];
        cost = new float[nodes.size()];
        Arrays.fill(cost, Float.MAX_VALUE);
        via = new int[nodes.size()];
        isSettled = new boolean[nodes.size()];
        isWanted = new boolean[nodes.size()];
        long[] order = new long[journeys.size()];
        for (int pair = 0; pair < order.length; pair++) {
            order[pair] = (long) journeys.first(pair) << 32 | pair;
        }
        Arrays.sort(order);
        int next;
        for (int i = 0; i < order.length; i = next) {
            int start = (int) (order[i] >>> 32);
            next = i;
            while (next < order.length && (int) (order[next] >>> 32) == start) {
                isWanted[journeys.second((int) order[next++])] = true;
            }
            search(start, next - i);
            for (int k = i; k < next; k++) {
                keep((int) order[k], start, journeys.second((int) order[k]));
            }
            forget();
        }
        route = Arrays.copyOf(route, size);
    }

    int estimateBytes() {
        return Integer.BYTES * (from.length + route.length);
    }

    private void search(int start, int wanted) {
        int left = wanted;
        reach(start, 0, NONE);
        while (queueSize > 0 && left > 0) {
            int node = poll();
            if (isSettled[node]) {
                continue;
            }
            isSettled[node] = true;
            if (isWanted[node]) {
                isWanted[node] = false;
                left--;
            }
            for (int i = links.first(node); i < links.first(node + 1); i++) {
                int link = links.at(i);
                reach(links.other(link, node), cost[node] + links.cost(link), link);
            }
        }
        queueSize = 0;
    }

    private void reach(int node, float by, int link) {
        if (by >= cost[node]) {
            return;
        }
        if (cost[node] == Float.MAX_VALUE) {
            if (seenSize == seen.length) {
                seen = Arrays.copyOf(seen, 2 * seenSize);
            }
            seen[seenSize++] = node;
        }
        cost[node] = by;
        via[node] = link;
        if (queueSize == queue.length) {
            queue = Arrays.copyOf(queue, 2 * queueSize);
        }
        long entry = (long) Float.floatToIntBits(by) << 32 | node;
        int at = queueSize++;
        while (at > 0 && queue[at - 1 >> 1] > entry) {
            queue[at] = queue[at - 1 >> 1];
            at = at - 1 >> 1;
        }
        queue[at] = entry;
    }

    private int poll() {
        int node = (int) queue[0];
        long last = queue[--queueSize];
        int at = 0;
        while (true) {
            int child = 2 * at + 1;
            if (child + 1 < queueSize && queue[child + 1] < queue[child]) {
                child++;
            }
            if (child >= queueSize || queue[child] >= last) {
                queue[at] = last;
                return node;
            }
            queue[at] = queue[child];
            at = child;
        }
    }

    /** Keeps the way from the end back to the start, or the straight one. */
    private void keep(int pair, int start, int end) {
        from[2 * pair] = size;
        double length = 0;
        for (int node = end; node != start; ) {
            int link = via[node];
            add(link);
            length += links.length(link);
            node = links.other(link, node);
        }
        if (length > LONGEST * nodes.distance(start, end) + ALLOWANCE) {
            size = from[2 * pair];
            links.straight(start, end, this::add);
            for (int i = from[2 * pair], j = size - 1; i < j; i++, j--) {
                int link = route[i];
                route[i] = route[j];
                route[j] = link;
            }
        }
        from[2 * pair + 1] = size;
    }

    private void add(int link) {
        if (size == route.length) {
            route = Arrays.copyOf(route, 2 * size);
        }
        route[size++] = link;
    }

    private void forget() {
        for (int i = 0; i < seenSize; i++) {
            cost[seen[i]] = Float.MAX_VALUE;
            isSettled[seen[i]] = false;
        }
        seenSize = 0;
    }

    /** Number of links on the way of a pair. */
    int length(int pair) {
        return from[2 * pair + 1] - from[2 * pair];
    }

    /** A link on the way of a pair, counted from its second node. */
    int link(int pair, int i) {
        return route[from[2 * pair] + i];
    }
}
