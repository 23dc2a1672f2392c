package datapunk.lake.app.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.mqtt.broker.BrokerConfig;
import datapunk.lake.web.devices.PhoneAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PhoneAddressTest {
    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, '', http://localhost:8080, MACHINE, false",
        "192.168.1.5, '', http://192.168.1.5:8080, NETWORK, true",
        "127.0.0.1, https://lake.example, https://lake.example, CONFIGURED, false"
    })
    void phonesAreToldOnlyWhatTheyCanReach(
            String host, String named, URI url, PhoneAddress.Reach reach, boolean withBroker) {
        var process = new RunningProcess(
                1,
                host,
                8080,
                "key",
                false,
                false,
                0,
                Optional.of(named).filter(text -> !text.isEmpty()).map(URI::create),
                Optional.empty());
        var broker = Optional.of(new PhoneAddress.Broker(8883, true));
        assertEquals(
                new PhoneAddress(url, reach, broker.filter(_ -> withBroker)),
                process.forPhones(new BrokerConfig(host, OptionalInt.of(1883), OptionalInt.of(8883))));
    }

    @ParameterizedTest
    @CsvSource({
        "'', http://192.168.1.5:8080, https://192.168.1.5:8080",
        "https://nas:8080, http://nas:8080, https://nas:8080",
        "https://proxy.example, https://proxy.example, https://proxy.example"
    })
    void appsAreNotSentToACertificateThatTheyWouldRefuse(String named, URI forApps, URI forBrowsers) {
        Optional<URI> url = Optional.of(named).filter(text -> !text.isEmpty()).map(URI::create);
        var process = new RunningProcess(
                1, "192.168.1.5", 8080, "key", false, false, 9, url, Optional.of(Path.of("own.pem")));
        PhoneAddress address =
                process.forPhones(new BrokerConfig("192.168.1.5", OptionalInt.empty(), OptionalInt.empty()));
        assertEquals(List.of(forApps, forBrowsers), List.of(address.url(), address.pages()));
    }
}
