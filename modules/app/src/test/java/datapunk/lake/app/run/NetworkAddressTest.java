package datapunk.lake.app.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkAddressTest {
    @ParameterizedTest
    @CsvSource({
        "192.168.1.20,192.168.1.20",
        "0.0.0.0,localhost",
        "127.0.0.1,localhost",
        "::1,localhost",
        "fd00::5,[fd00:0:0:0:0:0:0:5]"
    })
    void anAddressIsWrittenAsInAUrl(String address, String text) throws IOException {
        assertEquals(text, NetworkAddress.text(InetAddress.getByName(address)));
    }

    @Test
    void theAddressBelongsToThisMachine() throws IOException {
        InetAddress found = InetAddress.getByName(NetworkAddress.ofThisMachine());
        assertNotNull(NetworkInterface.getByInetAddress(found), found::toString);
    }

    @Test
    void aLakeForTheNetworkIsShownWithAnAddressThatAPhoneCanOpen() {
        var process =
                new RunningProcess(1, "0.0.0.0", 8080, "key", false, false, 0, Optional.empty(), Optional.empty());
        assertEquals(
                "http://" + NetworkAddress.ofThisMachine() + ":8080",
                process.address().toString());
        assertEquals("http://127.0.0.1:8080", process.url().toString(), "commands stay on the machine");
        var local =
                new RunningProcess(1, "127.0.0.1", 8080, "key", false, false, 0, Optional.empty(), Optional.empty());
        assertEquals("http://localhost:8080", local.address().toString());
    }
}
