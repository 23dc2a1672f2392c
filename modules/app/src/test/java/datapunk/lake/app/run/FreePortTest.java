package datapunk.lake.app.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.edge.BrowserPorts;
import datapunk.lake.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FreePortTest {
    private static LakeConfig on(int port) {
        return LakeConfig.read(Map.of("LAKE_PORT", String.valueOf(port)));
    }

    @Test
    void aJoiningProcessSkipsThePortThatBrowsersBlock() throws IOException {
        try (var taken = new ServerSocket(10_079, 1, InetAddress.getLoopbackAddress())) {
            assertTrue(FreePort.next(on(taken.getLocalPort())).port() > 10_080);
        }
    }

    @Test
    void aBlockedPortThatWasAskedForGetsAWarning() {
        assertTrue(FreePort.warning(on(6666)).orElseThrow().startsWith("Browsers block port 6666"));
        assertEquals(Optional.empty(), FreePort.warning(on(8080)));
    }

    @Test
    void testsNeverGetABlockedPort() {
        assertEquals(
                List.of(),
                IntStream.range(FreePorts.LOWEST, 65_536)
                        .filter(BrowserPorts::isBlocked)
                        .boxed()
                        .toList());
    }
}
