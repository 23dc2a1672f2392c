package datapunk.lake.app.net;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The name of this machine. Java's own way to get it also resolves it, which may ask a DNS server. */
public final class HostName {
    private HostName() {}

    /** The name, if the system tells it. */
    public static Optional<String> read() {
        try {
            return Optional.of(
                    Files.readString(Path.of("/proc/sys/kernel/hostname")).strip());
        } catch (IOException _) {
            return Optional.ofNullable(System.getenv("HOSTNAME"));
        }
    }
}
