package datapunk.lake.search.people;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Which names are enough for a match. */
class PersonNamesTest {
    @Test
    void aFullNameHasTwoPartsThatAreNotInitials() {
        for (String name : List.of("Ida Brandt", "Li Na", "Иван Петров", "राम शर्मा", "山田太郎", "김민준")) {
            assertTrue(PersonNames.isFull(name), name);
        }
        for (String name : List.of("Ida", "Ida B.", "Anna-Lena", "Ida 🌻", "Ida 22", "太郎", "+49 170 1234")) {
            assertFalse(PersonNames.isFull(name), name);
        }
    }
}
