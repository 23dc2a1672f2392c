package datapunk.lake.media.document;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.model.DividedWord;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class DividedWordsTest {
    /** Shows each joint as a bar. */
    private static String read(String printed) {
        var pages = new PdfPages(10_000);
        pages.add(printed + "\n\f");
        return pages.finish(false, null).text().replace(DividedWord.JOINT, "|");
    }

    @Test
    void eachColumnContinuesBelowItself() {
        assertEquals(
                "damage to the house|hold, is paid by the under|writer\nand to the car within a week of the no|tice.\nin the garage",
                read("""
                        damage to the house-     is paid by the under-
                        hold, and to the car     writer within a week of the no\u00ad
                        in the garage            tice."""));
    }

    @Test
    void anIndentedLineBelongsToItsColumn() {
        assertEquals("one first\ntwo second\nthree third\nfour A re|port\nfive on interest|free W-4", read("""
                        one      first
                        two      second
                        three    third
                        four        A re-
                        five     port on interest\u00adfree W\u00ad4"""));
    }

    @Test
    void aRealHyphenStaysWhereThatIsKnown() {
        for (String text :
                List.of("Baden-\nWürttemberg", "Ein-\nund Ausgang", "RE-\n2023", "5 -\nless", "pre- or post")) {
            assertEquals(text, read(text));
        }
        assertEquals("self-employed\nor self-employed", read("self-\nemployed or self-employed"));
        assertEquals("household\nor household", read("house-\nhold or household"));
        assertEquals("HOUSE|HOLD", read("HOUSE-\nHOLD"));
    }

    @Test
    void aWordContinuesAfterAFooterAndAHeader() {
        assertEquals(
                "the under|writer\n\nPage 1\fPolicy 12\n\npays",
                read("the under-\n\n\n\n        Page 1\n\f  Policy 12\n\nwriter pays"));
    }

    @Test
    void noLetterIsLostOrAdded() {
        var random = new Random(5);
        List<String> pieces = List.of("ab", "Cd", "é", "-", "-\n", " ", "   ", "\n", "\n\f", "😀");
        for (int i = 0; i < 3000; i++) {
            String text =
                    random.ints(40, 0, pieces.size()).mapToObj(pieces::get).collect(Collectors.joining());
            assertEquals(sortLetters(text), sortLetters(read(text)), text);
        }
    }

    private static List<Integer> sortLetters(String text) {
        return text.chars().filter(Character::isLetter).sorted().boxed().toList();
    }
}
