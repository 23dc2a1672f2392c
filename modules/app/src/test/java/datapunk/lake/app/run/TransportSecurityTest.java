package datapunk.lake.app.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.edge.OwnCertificate;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransportSecurityTest {
    @ParameterizedTest
    @CsvSource({
        "HOST=192.168.1.5, 192.168.1.5",
        "HOST=0.0.0.0 URL=https://nas:8080, nas",
        "HOST=127.0.0.2 URL=https://lake.example,",
        "HOST=::1,",
        "HOST=10.8.0.1 URL=http://10.8.0.1:8080,",
        "HOST=0.0.0.0 URL=http://localhost:8080,",
        "HOST=0.0.0.0 PROXIES=172.17.0.0/16,",
        "HOST=0.0.0.0 TLS_CERTIFICATE=a.pem TLS_KEY=a.pem,"
    })
    void aLakeMakesACertificateUnlessItsSettingsSecureTheNetwork(String settings, String host, @TempDir Path data) {
        Map<String, String> variables = new HashMap<>(Map.of("LAKE_DATA", data.toString()));
        for (String setting : settings.split(" ", -1)) {
            String[] parts = setting.split("=", 2);
            variables.put("LAKE_" + parts[0], parts[1]);
        }
        assertEquals(
                Optional.ofNullable(host),
                TransportSecurity.findOwnCertificate(LakeConfig.read(variables)).map(OwnCertificate::host));
    }
}
