package datapunk.lake.connections.llm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.connections.LlmApi.Location;
import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** These tests only read text, and connect to nothing. */
class LlmAddressTest {
    @ParameterizedTest
    @CsvSource({
        "http://localhost:11434/v1/, http://localhost:11434/v1, MACHINE",
        "http://127.0.0.1:1234/v1/chat/completions, http://127.0.0.1:1234/v1, MACHINE",
        "http://[::1]:8081, http://[::1]:8081, MACHINE",
        "http://192.168.1.20:11434/v1, http://192.168.1.20:11434/v1, NETWORK",
        "http://ollama:11434/v1, http://ollama:11434/v1, NETWORK",
        "http://host.docker.internal/v1, http://host.docker.internal/v1, NETWORK",
        "https://localhost.example.org/v1, https://localhost.example.org/v1, INTERNET",
        "https://203.0.113.5/v1, https://203.0.113.5/v1, INTERNET"
    })
    void anAddressSaysWhereItIs(String entered, URI saved, Location location) {
        assertEquals(saved, LlmAddress.parse(entered));
        assertEquals(location, LlmAddress.locate(saved));
    }

    @ParameterizedTest
    @CsvSource({
        "localhost:11434, must be like",
        "ftp://localhost/v1, must be like",
        "http://localhost:99999/v1, must be like",
        "http://local host/v1, must be like",
        "https://me:secret@example.org/v1, cannot have a user",
        "https://example.org/v1?key=secret, cannot have a user",
        "http://example.org/v1, unencrypted",
        "http://3405803781/v1, unencrypted",
        "http://0.0.0.0:11434/v1, use localhost",
        "http://169.254.1.1/v1, does not connect"
    })
    void aWrongAddressIsRefusedWithAdvice(String entered, String advice) {
        Fault fault = assertThrows(FaultException.class, () -> LlmAddress.parse(entered))
                .fault();
        assertEquals("llm-invalid", fault.code());
        assertTrue(fault.detail().contains(advice), fault::detail);
    }
}
