package datapunk.lake.model.account;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AccountNameTest {
    private static final List<String> NAMES = List.of("owner", "Zoë", "Ölf", "ölf");

    @ParameterizedTest
    @ValueSource(strings = {"Anna", "O'Brien-Smith 2", "李小龙", "علی\u200Cرضا", "a<b>&%+"})
    void ordinaryNamesAreKept(String name) {
        assertEquals(Optional.of(name), AccountName.parse(" " + name + "\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "  ", "12", "-a", "a\nb", "a\0b", "a\u202Eb", "a  b", "a\u00A0b", "a\ud800"})
    void namesThatCouldMisleadAreRefused(String name) {
        assertEquals(Optional.empty(), AccountName.parse(name));
    }

    @Test
    void theLimitCountsCodePoints() {
        String longest = "𠮷".repeat(AccountName.MAX_LENGTH);
        assertEquals(Optional.of(longest), AccountName.parse(longest));
        assertEquals(Optional.empty(), AccountName.parse(longest + "a"));
    }

    @Test
    void anAccountIsFoundByIdOrNameButNeverGuessed() {
        assertEquals(Optional.of("Zoë"), find("2"));
        assertEquals(Optional.of("Zoë"), find("ZOE\u0308"));
        assertEquals(Optional.of("ölf"), find("ölf"));
        assertEquals(Optional.empty(), find("ÖLF"));
        assertEquals(Optional.empty(), find("Zo"));
    }

    private static Optional<String> find(String typed) {
        return AccountName.find(typed, NAMES, name -> NAMES.indexOf(name) + 1, name -> name);
    }
}
