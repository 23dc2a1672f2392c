package datapunk.lake.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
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

    /** A free port that no JVM of this run has been given before. */
    public static int one() {
        return claim(RunFolder.prepare("ports", _ -> {}), LOWEST, ABOVE);
    }

    /** Claims a port with a file, because one that was handed out may not be in use yet. */
    static int claim(Path claims, int lowest, int above) {
        // A random start keeps runs in different checkouts apart.
        int start = ThreadLocalRandom.current().nextInt(above - lowest);
        for (int i = 0; i < above - lowest; i++) {
            int port = lowest + (start + i) % (above - lowest);
            try {
                Files.createFile(claims.resolve(Integer.toString(port)));
                new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
                return port;
            } catch (FileAlreadyExistsException | BindException _) {
                continue; // It is claimed, or another program uses it.
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        throw new IllegalStateException("No free port is left.");
    }
}
