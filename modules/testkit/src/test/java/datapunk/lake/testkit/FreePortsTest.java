package datapunk.lake.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FreePortsTest {
    private final int port = FreePorts.one();

    @TempDir
    Path claims;

    @Test
    void aClaimedPortIsNotHandedOutAgainWhileItIsStillUnused() {
        assertEquals(port, FreePorts.claim(claims, port, port + 1));
        assertThrows(IllegalStateException.class, () -> FreePorts.claim(claims, port, port + 1));
    }

    @Test
    void aPortOfAnotherProgramIsNotHandedOut() throws IOException {
        try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThrows(IllegalStateException.class, () -> FreePorts.claim(claims, port, port + 1));
        }
    }
}
