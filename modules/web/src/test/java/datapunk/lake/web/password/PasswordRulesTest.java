package datapunk.lake.web.password;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.bus.FaultException;
import java.util.List;
import org.junit.jupiter.api.Test;

class PasswordRulesTest {
    private static String refuse(String password) {
        return assertThrows(FaultException.class, () -> PasswordRules.require(password, "Anna Schmidt"))
                .fault()
                .code();
    }

    @Test
    void lengthIsCountedInCharacters() {
        for (String password : List.of("abcdefghijkl", " a b c d e f", "abcd" + "😀".repeat(252))) {
            assertDoesNotThrow(() -> PasswordRules.require(password, "Anna Schmidt"));
        }
        for (String password : List.of("", "abcdefghijk", "abcde😀😀😀😀😀😀", "abcde" + "f".repeat(252))) {
            assertEquals("password-invalid", refuse(password));
        }
    }

    @Test
    void whatNoFormCanSendIsRefused() {
        for (String end : List.of("\r", "\n", "\t", "\0", Character.toString(0xD83D))) {
            assertEquals("password-invalid", refuse("abcdefghijkl" + end));
        }
    }

    @Test
    void theNameAndRepetitionsAreRefused() {
        assertEquals("password-guessable", refuse("anna schmidt"));
        assertEquals("password-guessable", refuse("123412341234"));
    }
}
