package datapunk.lake.acceptance.isolation;

import java.util.List;
import java.util.stream.Stream;

/** How one request is tested. An operation may have several cases. */
sealed interface Case {
    /** All cases that are written by hand. */
    List<Case> ALL = Stream.of(ReadCases.all(), WriteCases.all(), StreamCheck.CASES, ToolCases.ALL.values())
            .<Case>flatMap(cases -> cases.stream())
            .toList();

    Request request();

    /** The cases of one kind, in their order. */
    static <T extends Case> Stream<T> of(Class<T> kind) {
        return ALL.stream().filter(kind::isInstance).map(kind::cast);
    }

    /** A request whose response shows the marker to the member whose data it is, and to nobody else. */
    record Read(Request request, String marker) implements Case {}

    /** A request whose response has nothing by which accounts could be told apart, for the stated reason. */
    record Impersonal(Request request, int status, String reason) implements Case {}

    /** A subscription, as Server-Sent Events or over a WebSocket. */
    record Subscription(Request request, boolean socket) implements Case {}

    /**
     * A request that changes nothing of an account other than the sender's.
     *
     * @param table what its success changes for the sender; empty if it leaves no lasting change
     */
    record Write(Request request, Scope scope, String table) implements Case {}

    /** Whose data a write names, and for whom it succeeds. */
    enum Scope {
        /** Names the ID of one member, and is refused for all others. */
        BY_ID,
        /** Names the ID of one member. For all others it may succeed, as it would with any unknown ID. */
        BY_ID_OR_IGNORED,
        /** Names the data of one member in a way that is refused for everyone. */
        FORBIDDEN,
        /** Is filled with the sender's own values, and succeeds for every member. */
        OWN,
        /** Is filled with the sender's own values, and succeeds only for the administrator. */
        ADMINISTRATOR
    }
}
