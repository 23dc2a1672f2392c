package datapunk.lake.edge;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides which connections may stay open, so that nobody can use up the memory of the lake by opening them. There is
 * room for a number of connections on which somebody has signed in, and for as many others. When one is too many, the
 * remote address with the most connections loses the one that has been silent for longest. So people get in while
 * somebody else opens connections without end, also when all come through one proxy. For several threads.
 *
 * @param <C> a connection
 */
public final class OpenConnections<C> {
    private final int room;
    private final long headerMillis;
    private final Map<C, Visit> strangers = new LinkedHashMap<>();
    private final Map<C, Visit> signedIn = new LinkedHashMap<>();

    /**
     * None yet.
     *
     * @param room how many connections may be open with a sign-in, and how many without, 1 or more
     * @param headerMillis time until the headers of a connection's first request must have arrived
     */
    public OpenConnections(int room, long headerMillis) {
        this.room = room;
        this.headerMillis = headerMillis;
    }

    private record Visit(String address, long openedMillis, boolean asked) {}

    /** Adds a new connection. @return the connection to close, perhaps the new one */
    public synchronized Optional<C> opened(C connection, String address, long nowMillis) {
        strangers.put(connection, new Visit(address, nowMillis, false));
        return surplus(strangers);
    }

    /** Remembers that the headers of a request have arrived. @param address its sender, whom a proxy may have named */
    public synchronized void asked(C connection, String address) {
        for (Map<C, Visit> visits : List.of(strangers, signedIn)) {
            Visit visit = visits.remove(connection);
            if (visit != null) {
                visits.put(connection, new Visit(address, visit.openedMillis(), true));
            }
        }
    }

    /** Remembers that a request with a valid token has arrived. @return the connection to close, if there is one */
    public synchronized Optional<C> signedIn(C connection) {
        Visit visit = strangers.remove(connection);
        if (visit == null) {
            return Optional.empty();
        }
        signedIn.put(connection, visit);
        return surplus(signedIn);
    }

    /** Forgets a connection that was closed. */
    public synchronized void closed(C connection) {
        strangers.remove(connection);
        signedIn.remove(connection);
    }

    /** Removes the connections whose first headers take too long. @return them, to be closed */
    public synchronized List<C> overdue(long nowMillis) {
        List<C> overdue = new ArrayList<>();
        for (Iterator<Map.Entry<C, Visit>> all = strangers.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<C, Visit> one = all.next();
            if (!one.getValue().asked() && nowMillis - one.getValue().openedMillis() > headerMillis) {
                overdue.add(one.getKey());
                all.remove();
            }
        }
        return overdue;
    }

    private Optional<C> surplus(Map<C, Visit> visits) {
        if (visits.size() <= room) {
            return Optional.empty();
        }
        Map<String, Integer> byAddress = new HashMap<>();
        int most = 0;
        for (Visit visit : visits.values()) {
            most = Math.max(most, byAddress.merge(visit.address(), 1, Integer::sum));
        }
        for (Map.Entry<C, Visit> one : visits.entrySet()) {
            if (byAddress.getOrDefault(one.getValue().address(), 0) == most) {
                visits.remove(one.getKey());
                return Optional.of(one.getKey());
            }
        }
        throw new IllegalStateException("no address has the most connections");
    }
}
