package datapunk.lake.app.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskEncryptionTest {
    /** Each device is its folder below the volume in sysfs, and the kind of mapping that it is, if any. */
    @ParameterizedTest
    @CsvSource({
        "., NOT_ENCRYPTED",
        ".=CRYPT-LUKS2 slaves/sda2, ENCRYPTED",
        ".=LVM slaves/dm-0=CRYPT-LUKS2 slaves/dm-0/slaves/sda2, ENCRYPTED",
        ".=LVM slaves/dm-0=CRYPT-LUKS2 slaves/sdb, NOT_ENCRYPTED",
        ".=CRYPT-INTEGRITY slaves/sda2, NOT_ENCRYPTED",
        "loop, UNKNOWN"
    })
    void aVolumeIsEncryptedIfAllItsPartsAre(String devices, DiskEncryption expected, @TempDir Path volume)
            throws IOException {
        for (String device : devices.split(" ", -1)) {
            String[] parts = device.split("=", -1);
            Path folder = Files.createDirectories(volume.resolve(parts[0]).normalize());
            if (parts.length > 1) {
                Files.writeString(Files.createDirectory(folder.resolve("dm")).resolve("uuid"), parts[1] + "-0123\n");
            }
        }
        assertEquals(expected, DiskEncryption.ofDevice(volume));
    }
}
