package datapunk.lake.store.query.ways;

import java.util.function.IntConsumer;

/** The net of ways: which nodes somebody went between without passing another one, and how inviting that is. */
final class Links {
    /** A line that nobody else takes counts as so many times longer than one that all others take. */
    private static final double DETOUR = 6;
    /** The corner at a node that is passed closely is nearly straight or wider. */
    private static final double WIDE = 1.05;

    private final Nodes nodes;
    private final Pairs pairs = new Pairs();
    private int[] first = new int[0];
    private int[] links = new int[0];
    private float[] lengths = new float[0];
    private float[] costs = new float[0];

    /** Links the nodes along the straight lines between pairs of them. */
    Links(Nodes nodes, Pairs journeys) {
        this.nodes = nodes;
        for (int i = 0; i < journeys.size(); i++) {
            straight(journeys.first(i), journeys.second(i), _ -> {});
        }
        sort();
        weigh();
    }

    /** Visits the links on the straight line from one node of a pair to the other. */
    void straight(int a, int b, IntConsumer visitor) {
        int steps = (int) Math.ceil(nodes.distance(a, b));
        int last = a;
        for (int i = 1; i <= steps; i++) {
            double share = (double) i / steps;
            int node = i == steps
                    ? b
                    : nodes.reaching(
                            nodes.x(a) + (nodes.x(b) - nodes.x(a)) * share,
                            nodes.y(a) + (nodes.y(b) - nodes.y(a)) * share);
            if (node != Nodes.NONE && node != last) {
                visitor.accept(pairs.add(last, node));
                last = node;
            }
        }
    }

    /** Sorts the links by their nodes. */
    private void sort() {
        first = new int[nodes.size() + 1];
        for (int link = 0; link < size(); link++) {
            first[pairs.first(link) + 1]++;
            first[pairs.second(link) + 1]++;
        }
        for (int node = 0; node < nodes.size(); node++) {
            first[node + 1] += first[node];
        }
        int[] next = first.clone();
        links = new int[2 * size()];
        for (int link = 0; link < size(); link++) {
            links[next[pairs.first(link)]++] = link;
            links[next[pairs.second(link)]++] = link;
        }
    }

    private void weigh() {
        lengths = new float[size()];
        costs = new float[size()];
        int[] beside = new int[nodes.size()];
        for (int node = 0; node < nodes.size(); node++) {
            for (int i = first[node]; i < first[node + 1]; i++) {
                beside[other(links[i], node)] = node + 1;
            }
            for (int i = first[node]; i < first[node + 1]; i++) {
                int link = links[i];
                if (start(link) == node) {
                    double length = nodes.distance(node, end(link));
                    lengths[link] = (float) length;
                    costs[link] = passesNode(link, length, beside)
                            ? Float.POSITIVE_INFINITY
                            : (float) (length * (1 + (DETOUR - 1) * (1 - Math.sqrt(nodes.use(node, end(link))))));
                }
            }
        }
    }

    /** Whether a link passes a node so closely that one can go over that one. @param beside what its start is linked to */
    private boolean passesNode(int link, double length, int[] beside) {
        int a = start(link);
        int b = end(link);
        for (int i = first[b]; i < first[b + 1]; i++) {
            int node = other(links[i], b);
            if (beside[node] == a + 1) {
                double there = nodes.distance(a, node);
                double back = nodes.distance(node, b);
                if (there < length && back < length && there * there + back * back < WIDE * length * length) {
                    return true;
                }
            }
        }
        return false;
    }

    /** See {@link Pairs#trim}. */
    void trim() {
        pairs.trim();
    }

    int size() {
        return pairs.size();
    }

    /** Number of the first link of a node among all {@link #at}; its last one comes before that of the next node. */
    int first(int node) {
        return first[node];
    }

    /** A link, by its number among those of all nodes. */
    int at(int i) {
        return links[i];
    }

    /** The node at the other end of a link. */
    int other(int link, int node) {
        return pairs.first(link) == node ? pairs.second(link) : pairs.first(link);
    }

    /** The node at the end of a link with the smaller number. */
    int start(int link) {
        return pairs.first(link);
    }

    /** The node at the end of a link with the larger number. */
    int end(int link) {
        return pairs.second(link);
    }

    /** Length in cells. */
    float length(int link) {
        return lengths[link];
    }

    /** Length in cells, as it seems to somebody who likes to go where they always go; infinite if nobody goes there. */
    float cost(int link) {
        return costs[link];
    }
}
