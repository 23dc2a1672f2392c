package datapunk.lake.edge;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OpenConnectionsTest {
    private final OpenConnections<String> connections = new OpenConnections<>(3, 100);

    private Optional<String> open(String name, String address) {
        return connections.opened(name, address, 0);
    }

    @Test
    void theAddressWithTheMostConnectionsLosesItsOldest() {
        open("home", "10.0.0.1");
        open("flood-1", "10.0.0.9");
        assertEquals(Optional.empty(), open("flood-2", "10.0.0.9"));
        assertEquals(Optional.of("flood-1"), open("flood-3", "10.0.0.9"));
        assertEquals(Optional.of("flood-2"), open("neighbour", "10.0.0.2"));
    }

    @Test
    void behindAProxyTheConnectionThatWasSilentForLongestIsClosed() {
        open("person", "proxy");
        open("flood-1", "proxy");
        open("flood-2", "proxy");
        connections.asked("person", "proxy");
        assertEquals(Optional.of("flood-1"), open("flood-3", "proxy"));
    }

    @Test
    void behindANamedProxyTheSenderWithTheMostConnectionsLosesOne() {
        for (String name : List.of("person", "flood-1", "flood-2")) {
            open(name, "proxy");
            connections.asked(name, name.equals("person") ? "10.0.0.1" : "10.0.0.9");
        }
        assertEquals(Optional.of("flood-1"), open("flood-3", "proxy"));
    }

    @Test
    void strangersNeverTakeTheRoomOfThoseWhoSignedIn() {
        for (String person : List.of("a", "b", "c")) {
            open(person, "home");
            assertEquals(Optional.empty(), connections.signedIn(person));
        }
        open("flood-1", "home");
        open("flood-2", "home");
        open("flood-3", "home");
        assertEquals(Optional.of("flood-1"), open("flood-4", "home"));
        assertEquals(Optional.of("a"), connections.signedIn("flood-4"));
    }

    @Test
    void closedConnectionsMakeRoom() {
        for (int i = 0; i < 100; i++) {
            assertEquals(Optional.empty(), open("c" + i, "home"));
            connections.closed("c" + i);
        }
    }

    @Test
    void onlyConnectionsWithoutAnyRequestAreOverdue() {
        open("slow", "home");
        open("asked", "home");
        open("signed-in", "home");
        connections.asked("asked", "home");
        connections.signedIn("signed-in");
        assertEquals(List.of(), connections.overdue(100));
        assertEquals(List.of("slow"), connections.overdue(101));
        assertEquals(List.of(), connections.overdue(102));
    }
}
