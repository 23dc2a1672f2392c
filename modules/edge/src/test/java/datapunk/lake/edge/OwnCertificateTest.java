package datapunk.lake.edge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnCertificateTest {
    private static final Instant NOW = Instant.parse("2027-01-10T00:00:00Z");

    @TempDir
    Path folder;

    private String start(String host, int daysLater) {
        var own = new OwnCertificate(folder, host, List.of("localhost"));
        own.renewIfNeeded(NOW.plus(Duration.ofDays(daysLater)));
        return Certificate.readFingerprint(own.certificate());
    }

    @Test
    void itIsKeptUntilShortlyBeforeItExpires() throws IOException {
        String first = start("[fd00::2]", 0);
        assertEquals(first, start("[fd00::2]", 780));
        assertNotEquals(first, start("[fd00::2]", 800));
        assertEquals(
                "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("key.pem"))));
    }

    @Test
    void aMachineInTwoNetworksChangesItOnce() {
        String atHome = start("192.168.1.5", 0);
        String atWork = start("10.0.0.5", 1);
        assertNotEquals(atHome, atWork);
        assertEquals(atWork, start("192.168.1.5", 2));
    }

    @Test
    void aDamagedKeyIsReplaced() throws IOException {
        String first = start("nas", 0);
        Files.writeString(folder.resolve("key.pem"), "");
        assertNotEquals(first, start("nas", 0));
        assertEquals(
                List.of("nas", "localhost"),
                PemPair.read(new OwnCertificate(folder, "nas", List.of()).files())
                        .listHosts());
    }
}
