package datapunk.lake.app.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.web.oidc.OidcConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings of the OpenID Connect provider. Nothing is contacted. */
class OidcSettingsTest {
    /** Reads NAME=VALUE pairs without the prefix LAKE_OIDC_, separated by spaces. */
    private static Optional<OidcConfig> read(String variables) {
        Map<String, String> environment = Stream.of(variables.split(" "))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> "LAKE_OIDC_" + pair[0], pair -> pair[1]));
        return OidcSettings.read(Settings.of(environment), Path.of("/nowhere"));
    }

    @Test
    void thereIsNoProviderByDefault() {
        assertEquals(Optional.empty(), OidcSettings.read(Settings.of(Map.of()), Path.of("")));
    }

    @Test
    void theClientSecretIsNotPrinted() {
        assertEquals(
                "OidcConfig[issuer=https://id.test/o/lake/, clientId=lake, name=OpenID Connect]",
                read("ISSUER=https://id.test/o/lake/ CLIENT_ID=lake CLIENT_SECRET=hush")
                        .orElseThrow()
                        .toString());
    }

    @Test
    void aSettingWithoutEffectIsReported() {
        assertEquals(
                List.of("lake.oidc.issuer has no effect while lake.open is true."),
                IgnoredSettings.combinations(
                        Settings.of(Map.of("LAKE_OPEN", "true", "LAKE_OIDC_ISSUER", "https://id.test"))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ISSUER=https://id.test                                                | requires lake.oidc.client.id
            CLIENT_SECRET=hush                                                    | requires lake.oidc.issuer
            CLIENT_ID=a ISSUER=id.test                                            | must be an https:// URL
            CLIENT_ID=a ISSUER=http://id.test                                     | must be an https:// URL
            CLIENT_ID=a ISSUER=http://127.0.0.1.id.test                           | must be an https:// URL
            CLIENT_ID=a ISSUER=https://a:hush@id.test                             | must be an https:// URL
            CLIENT_ID=a ISSUER=https://id.test:99999                              | must be an https:// URL
            CLIENT_ID=a ISSUER=https://id.test/.well-known/openid-configuration   | Remove /.well-known
            CLIENT_ID=a ISSUER=https://id.test CA=missing.pem                     | /nowhere/missing.pem
            """)
    void aMistakeIsExplainedWithoutRepeatingASecret(String variables, String expected) {
        String message = String.valueOf(
                assertThrows(ConfigException.class, () -> read(variables)).getMessage());
        assertTrue(message.contains(expected), message);
        assertFalse(message.contains("hush"), message);
    }
}
