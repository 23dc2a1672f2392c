package datapunk.lake.mcp.prose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CheckedProseTest {
    private final ReturnedFacts facts = new ReturnedFacts();

    CheckedProseTest() {
        facts.add(new JsonObject("""
                {"answer": {"value": 42195, "unit": "m", "date": "2019-04-22"},
                 "distanceMeters": 36348.0, "distance_m": {"walk": 762387}, "minutes": {"walk": 9500},
                 "items": [{"id": "r5", "start": "2019-05-03 14:05", "end": "2019-05-07 09:00", "seconds": 27000,
                   "text": "Booking AB7731: 1,234.50 euros, due 19 June, from 6 pm."}]}"""));
    }

    private CheckedProse check(String text) {
        return new CheckedProse(
                text,
                facts,
                reference -> Optional.of(new Source("record", reference, "", "", ""))
                        .filter(_ -> List.of("r5", "r6").contains(reference)));
    }

    /** Writes marked parts in braces. */
    private String show(String text) {
        return check(text).listParts().stream()
                .map(JsonObject.class::cast)
                .map(part -> part.containsKey("mark") ? "{" + part.getString("text") + "}" : part.getString("text"))
                .collect(Collectors.joining());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "42,195 m, 42.195 m, 42\u202f195 m, 42.2 km, 42,2 km, 42 km or 26.2 miles.",
                "A ride of 36.3 km, and 762 km on foot in 158 hours.",
                "7.5 hours, 7 h 30 min, 450 minutes or 7:30.",
                "Booking AB7731 cost 1.234,50 € or 1234.5 euros in 2019.",
                "On 22 April 2019, April 22nd, 2019, the 22nd of Apr, 22. April, 22.4.2019, 4/22/19 or 2019-04-22.",
                "From 3–7 May 2019, May 3 to 7 or 3. bis 7. Mai 2019, in May 2019.",
                "Due on 19 June 2019 at 18:00, 2:05 pm, 14.05 Uhr or 9 Uhr.",
                "1. One\n2. Two",
                "You may book at booking.com, and/or write to a@example.org. No data: none."
            })
    void whatWasReturnedMayBeRoundedConvertedAndWrittenInAnotherWay(String text) {
        assertEquals(text, show(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{42.5} km, about {40} km, {42.19} km or {43} km.",
                "Booking AB{7732} cost {1,243.50} euros in {2020}.",
                "You went {22} times, and {5} times in April.",
                "On {23 April 2019}, {22 April 2018}, {22. März}, {2019-04-23} or in {July 2019}.",
                "From {3–8 May 2019}, at {2:05 am} or {15 Uhr}.",
                "It was on 22 April. {12}. Then nothing."
            })
    void anythingElseIsMarked(String marked) {
        assertEquals(marked, show(marked.replaceAll("[{}]", "")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            A [r6], B [r5, r6] and C (r5). | A [1], B [2][1] and C [2].
            See r5, 【r6】, [r9] and [1]. | See [1], [2], {[?]} and {[?]}.
            <think>It is 99.</think> **Yes.** | Yes.
            It is 99.</think>Yes.<think>Or 98 | Yes.
            ![a](https://x.example/a?b=1) or [r5](http://x.example). | ![a]({[link removed]}) or [1]({[link removed]}).
            www.x.example, x.example/a, x.example?a=b and mailto:a@x.example | {[link removed]}, {[link removed]}, {[link removed]} and {[link removed]}
            ht\u200btps://x.example \u202e<b>bold</b> | {[link removed]} <b>bold</b>
            """)
    void citationsAreNumberedAndLinksAndReasoningRemoved(String text, String shown) {
        assertEquals(shown, show(text));
    }

    @Test
    void aModelDeclinesWithOneWord() {
        CheckedProse prose = check("**NO_ANSWER**: There are no bank statements.");
        assertTrue(prose.isDeclined());
        assertEquals("There are no bank statements.", prose.joinParts());
        assertFalse(check("<think>NO_ANSWER?</think>Tokyo.").isDeclined());
    }

    @Test
    void anyTextBecomesPartsWithoutControlCharactersOrLinks() {
        List<String> pieces = List.of(
                "1",
                "22",
                ".",
                ",",
                " ",
                "\n",
                "May",
                "April",
                "-",
                "/",
                ":",
                "pm",
                "[",
                "r5",
                "]",
                "https://",
                "x.example",
                "\033",
                "\u200b",
                "\u200d",
                "🍜",
                "\ud83c",
                "**",
                "<think>",
                "</think>",
                "NO_ANSWER",
                "000",
                "Uhr",
                "MÄRZ",
                "ſep",
                "APRİL");
        var random = new Random(1);
        for (int i = 0; i < 3_000; i++) {
            String text = random.ints(random.nextInt(20), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            facts.add(JsonObject.of("text", text));
            String shown = check(text).joinParts();
            assertFalse(shown.contains("\033") || shown.contains("https://x"), text);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "1,000", ",000", "a.", "[r5,", "🍜"})
    void aLongTextIsCutOff(String piece) {
        facts.add(JsonObject.of("text", piece.repeat(8_000)));
        assertTrue(check(piece.repeat(8_000)).isCutOff());
    }
}
