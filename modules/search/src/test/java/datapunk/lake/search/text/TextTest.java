package datapunk.lake.search.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.search.SearchHit.Range;
import datapunk.lake.bus.search.SearchHit.Text;
import datapunk.lake.model.Texts;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            IMG_1234.JPG            | img 1234 jpg
            l'Hôtel  Straße Ørsted  | l hotel strasse orsted
            İstanbul Łódź ΟΔΌΣ      | istanbul lodz οδοσ
            ｒａｍｅｎ ﾊﾞｽ           | ramen バ ス
            """)
    void wordsAreSplitAndFolded(String text, String words) {
        assertEquals(words, Tokens.normalise(text));
    }

    @Test
    void invisibleCharactersAndDecomposedAccentsDoNotSplitAWord() {
        assertEquals("buchung cafe", Tokens.normalise("Bu\u00adchung cafe\u0301"));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            EN, Thank you for your order
            DE, Vielen Dank für Ihre Bestellung und bis bald
            FR, Merci pour votre commande et à bientôt
            RU, Спасибо за заказ
            JA, 東京タワーの予約
            UNKNOWN, cold war
            UNKNOWN, Hotel in München
            """)
    void theLanguageNeedsEvidence(Language language, String text) {
        assertEquals(language, Language.of(Tokens.of(text)));
    }

    @Test
    void quotedRepliesAreNotEmbedded() {
        String reply = "Yes.\n\nOn Monday, Ann wrote:\n> Lunch?\n> At one?\nSee you\n-----Original Message-----\nOld";
        assertEquals("Re: Lunch\nYes.\n\nSee you", EmbeddingText.of(Texts.of("Re: Lunch", reply), true));
        assertEquals("> Only a quote", EmbeddingText.of(Texts.of("", "> Only a quote"), true));
    }

    @Test
    void aMatchAnywhereInAnyTextIsInTheSnippet() {
        List<String> pieces = List.of("😀", "𠮷", "word ", "\n", "\t\t", "x", "é", "  ", "-");
        var random = new Random(3);
        var highlighter = new Highlighter(Set.copyOf(Stems.ofQuery("needle")), Set.of(), List.of());
        for (int round = 0; round < 300; round++) {
            String before = random.ints(random.nextInt(round % 3 == 0 ? 30 : 4_000), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            Text snippet = highlighter.snippet(List.of(before + " Needles " + before));
            assertEquals(1, snippet.highlights().size(), "round " + round);
            Range range = snippet.highlights().getFirst();
            assertEquals("Needles", snippet.value().substring(range.start(), range.end()));
            assertTrue(snippet.value().length() <= 203);
            assertFalse(
                    snippet.value().codePoints().anyMatch(c -> c < ' ' || Character.getType(c) == Character.SURROGATE));
        }
    }
}
