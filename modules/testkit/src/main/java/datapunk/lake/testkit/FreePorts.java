package datapunk.lake.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Ports for a lake that a test starts again at the same address. They are below the range that the system uses for
 * outgoing connections and for port 0, so that no other program takes one while the lake is stopped.
 */
public final class FreePorts {
    /** Above 10080, the highest port that browsers block. */
    public static final int LOWEST = 10_081;

    private static final int ABOVE = 15_000;

    private FreePorts() {}

    /** A free port. */
    public static int one() {
        while (true) {
            int port = ThreadLocalRandom.current().nextInt(LOWEST, ABOVE);
            try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return socket.getLocalPort();
            } catch (IOException e) {
                continue; // the port is in use
            }
        }
    }
}
