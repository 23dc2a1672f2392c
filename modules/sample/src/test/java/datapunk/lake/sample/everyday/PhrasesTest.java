package datapunk.lake.sample.everyday;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.sample.everyday.Phrases.Occasion;
import datapunk.lake.sample.life.SeededRandom;
import datapunk.lake.sample.picture.Scenery;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PhrasesTest {
    private static final LocalDate SUNDAY = LocalDate.of(2025, 6, 15);
    private static final Map<String, String> VALUES = Map.of(
            "time",
            "six",
            "meal",
            "tea",
            "days",
            "nine",
            "age",
            "31",
            "bed",
            "Hotel",
            "place",
            "Beach",
            "season",
            "January 2025");

    private final Phrases phrases = new Phrases();

    private static Occasion on(LocalDate date) {
        return new Occasion(date, new SeededRandom(date.toEpochDay()), VALUES);
    }

    @Test
    void everyWordInBracesIsKnown() {
        for (String section : phrases.names()) {
            for (int i = 0; i < 20; i++) {
                phrases.any(section, on(SUNDAY.plusWeeks(i)))
                        .ifPresent(parts -> assertFalse(parts.toString().matches(".*[{}].*"), parts::toString));
            }
        }
    }

    @Test
    void wordsBeginWithACapitalLetterIfTheirNameDoes() {
        List<String> mail = phrases.any("mail Friends in Overvecht", on(SUNDAY)).orElseThrow();
        assertEquals("Samira Amrani <samira@amrani.example>", mail.getFirst());
        assertTrue(phrases.any("mail Friends on Korreweg", on(SUNDAY)).orElseThrow().stream()
                .noneMatch(part -> part.startsWith("tea") || part.startsWith("six")));
    }

    @Test
    void everyPlaceWithPhotosHasAScenery() {
        for (String section : phrases.names()) {
            if (section.startsWith("photo ")) {
                assertTrue(
                        Scenery.findListed(section.substring("photo ".length())).isPresent(), section);
            }
        }
        assertEquals(Scenery.TEMPLE, Scenery.choose("Fushimi Inari", 60));
        assertEquals(Scenery.LAKE, Scenery.choose("ferry", 566));
    }

    @Test
    void theDentistIsClosedOnSundays() {
        assertTrue(phrases.any("event Dentist", on(SUNDAY)).isEmpty());
        assertTrue(phrases.any("event Dentist", on(SUNDAY.plusDays(1))).isPresent());
    }

    @Test
    void whatWasToldOnceIsNotToldAgain() {
        assertTrue(phrases.once("climbing", on(SUNDAY)).isPresent());
        assertTrue(phrases.once("climbing", on(SUNDAY.plusYears(9))).isEmpty());
    }

    @Test
    void whatIsToldSeldomIsToldAgainAfterTwoYears() {
        assertTrue(phrases.seldom("climbing", on(SUNDAY)).isPresent());
        assertTrue(phrases.seldom("climbing", on(SUNDAY.plusYears(1))).isEmpty());
        assertTrue(phrases.seldom("climbing", on(SUNDAY.plusYears(2))).isPresent());
    }
}
