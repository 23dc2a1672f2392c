package datapunk.lake.edge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProxiesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "203.0.113.9 | 1.2.3.4 | 203.0.113.9",
                "127.0.0.1 | 1.2.3.4 | 1.2.3.4",
                "127.0.0.1 | 6.6.6.6, 1.2.3.4 | 1.2.3.4",
                "127.0.0.1 | 6.6.6.6, 1.2.3.4, 172.17.3.4 | 1.2.3.4",
                "127.0.0.1 | 6.6.6.6, 172.18.0.1 | 172.18.0.1",
                "127.0.0.1 | 6.6.6.6, unknown | 127.0.0.1",
                "127.0.0.1 | '' | 127.0.0.1",
                "0:0:0:0:0:0:0:1 | 1.2.3.4:5678 | 1.2.3.4",
                "fd00::7 | [2001:db8::1]:443 | 2001:db8:0:0:0:0:0:1",
                "fe00::7 | 1.2.3.4 | fe00::7"
            })
    void theSenderIsTheLastAddressThatIsNoProxy(String peer, String header, String sender) {
        assertEquals(
                sender, Proxies.parse("127.0.0.1, ::1 172.17.0.0/16,fd00::/8").sender(peer, List.of(header)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost", "*", "0.0.0.0/0", "10.0.0.0/33", "10.0.0.0/", "10.0.0"})
    void namesAndTheWholeInternetAreNoProxies(String text) {
        assertTrue(assertThrows(IllegalArgumentException.class, () -> Proxies.parse(text))
                .getMessage()
                .startsWith("Invalid lake.proxies"));
    }
}
