package datapunk.lake.pg;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseAddressTest {

    @Test
    void aUrlIsReadInAllItsParts() {
        assertEquals(
                new DatabaseAddress("db.example", 5433, "life", "me", "a:b@c+d"),
                DatabaseAddress.parse("postgresql://me:a:b%40c+d@db.example:5433/life"));
        assertEquals(new DatabaseAddress("h", 5432, "lake", "lake", ""), DatabaseAddress.parse("jdbc:postgresql://h"));
    }

    @Test
    void thePasswordIsNeverShown() {
        DatabaseAddress databaseAddress = DatabaseAddress.parse("postgres://me:secret@h:1/d");
        assertEquals("postgresql://me@h:1/d", databaseAddress.toString());
        assertEquals("secret", databaseAddress.password());
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql://me:sec^ret@h/d", "mysql://me:sec@h/d", "secret", "postgresql://me:se cret@h"})
    void aUrlThatCannotBeReadIsRefusedWithoutNamingThePassword(String url) {
        var error = assertThrows(IllegalArgumentException.class, () -> DatabaseAddress.parse(url));
        assertFalse(error.getMessage().contains("sec"), error.getMessage());
    }
}
