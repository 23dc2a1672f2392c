package datapunk.lake.connections;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.connections.ConnectionSettings;
import datapunk.lake.bus.connections.ConnectionSettings.Kind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The addresses that users enter, and when a stored password is kept. */
class SettingsValidatorTest {
    private static ConnectionSettings describe(Kind kind, String address, String password, boolean allowUnencrypted) {
        return new ConnectionSettings(
                kind,
                "",
                address,
                "ann",
                password,
                allowUnencrypted,
                "",
                List.of(),
                Optional.empty(),
                Optional.empty());
    }

    @ParameterizedTest
    @CsvSource({
        "IMAP, mail.example, imaps://mail.example",
        "IMAP, mail.example:143, imap://mail.example:143",
        "IMAP, IMAPS://[::1]:993, imaps://[::1]:993",
        "CALDAV, dav.example/jörg/, https://dav.example/j%C3%B6rg/",
        "ICS, webcal://feed.example:8443/secret.ics?key=secret, https://feed.example:8443"
    })
    void assumesTlsAndHidesThePathOfAFeed(Kind kind, String entered, String shown) {
        assertEquals(
                shown,
                SettingsValidator.showAddress(
                        SettingsValidator.complete(describe(kind, entered, "x", false), Optional.empty())));
    }

    @ParameterizedTest
    @CsvSource({
        "IMAP, ''",
        "IMAP, https://secret.example",
        "IMAP, mail.example/secret",
        "IMAP, secret.example:70000",
        "ICS, file:///secret",
        "ICS, https://ann:secret@feed.example/",
        "ICS, https://feed.example/a secret"
    })
    void refusesAnAddressWithoutRepeatingIt(Kind kind, String entered) {
        ConnectionSettings given = describe(kind, entered, "x", false);
        Fault fault = assertThrows(FaultException.class, () -> SettingsValidator.complete(given, Optional.empty()))
                .fault();
        assertEquals("connection-invalid", fault.code());
        assertFalse(fault.detail().contains("secret"));
    }

    private static ConnectionSettings describeOauth(String clientId, String tenant, String password) {
        var client = new ConnectionSettings.OAuthClient(clientId, tenant);
        return new ConnectionSettings(
                Kind.IMAP,
                "",
                "imaps://mail.example",
                "ann",
                password,
                false,
                "",
                List.of(),
                Optional.empty(),
                Optional.of(client));
    }

    @ParameterizedTest
    @CsvSource({
        "'', '', ''",
        "a b, '', ''",
        "a, ../other, ''",
        "a, ftp://login.example, ''",
        "a, https://u:p@login.example, ''",
        "a, '', password"
    })
    void refusesAnUnusableRegistration(String clientId, String tenant, String password) {
        assertThrows(
                FaultException.class,
                () -> SettingsValidator.complete(describeOauth(clientId, tenant, password), Optional.empty()));
    }

    @Test
    void keepsTokensOnlyForTheSameRegistrationAndNeverAsAPassword() {
        var stored = Optional.of(describeOauth("a", "common", "tokens"));
        assertEquals(
                "tokens",
                SettingsValidator.complete(describeOauth(" a ", "", ""), stored).password());
        assertEquals(
                "",
                SettingsValidator.complete(describeOauth("a", "https://other.example", ""), stored)
                        .password());
        assertThrows(
                FaultException.class, () -> SettingsValidator.complete(describe(Kind.IMAP, "", "", false), stored));
    }

    @Test
    void keepsAPasswordOnlyForTheSameWayToTheServer() {
        var stored = Optional.of(describe(Kind.IMAP, "imap://mail.example", " x ", false));
        assertEquals(
                " x ",
                SettingsValidator.complete(describe(Kind.IMAP, "", "", false), stored)
                        .password());
        for (ConnectionSettings changed :
                List.of(describe(Kind.IMAP, "other.example", "", false), describe(Kind.IMAP, "", "", true))) {
            assertThrows(FaultException.class, () -> SettingsValidator.complete(changed, stored));
        }
    }
}
