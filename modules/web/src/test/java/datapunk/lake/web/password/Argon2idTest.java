package datapunk.lake.web.password;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.text.Normalizer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Argon2idTest {
    /** The hashes come from the reference implementation, Debian's {@code argon2}. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Grüße aus Köln 2026 | m=19456,t=2,p=1$c2l4dGVlbi1ieXRlLXNhbHQ | cRoFI0COL7LUEQUoA+ZueFfDi41TVFN0cF8kcnIrLj8
            password            | m=256,t=2,p=2$c29tZXNhbHQ               | bQk8UB/VmZZF4Oo79iDXuL5/0ttZwg2f/5U52iv1cDc
            """)
    void aHashIsThatOfTheReferenceImplementationHoweverItsLettersAreComposed(
            String password, String cost, String digest) {
        String settings = "$argon2id$v=19$" + cost;
        assertEquals(settings + "$" + digest, Argon2id.hash(password, settings));
        assertEquals(
                settings + "$" + digest, Argon2id.hash(Normalizer.normalize(password, Normalizer.Form.NFD), settings));
    }

    @Test
    void eachPasswordGetsItsOwnSalt() {
        String settings = Argon2id.createSettings();
        assertTrue(settings.matches("\\$argon2id\\$v=19\\$m=19456,t=2,p=1\\$[A-Za-z0-9+/]{22}"), settings);
        assertNotEquals(settings, Argon2id.createSettings());
    }

    @Test
    void settingsThatWouldExhaustTheHeapAreRefused() {
        for (String cost : List.of("m=99999,t=2,p=1", "m=4194304,t=2,p=1", "m=256,t=1000,p=1")) {
            assertThrows(
                    IllegalArgumentException.class,
                    () -> Argon2id.hash("password", "$argon2id$v=19$" + cost + "$c29tZXNhbHQ"));
        }
    }
}
