package datapunk.lake.search.question;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The first word of a noun phrase, in English or German. */
enum Determiner {
    POSSESSIVE("my|our|mein\\w*|unser\\w*"),
    ARTICLE("the|de[mnrs]|die|das"),
    /** Also the "with" of "days with board games". */
    INDEFINITE("an?|ein\\w*|with|mit"),
    NONE(".*");

    private final Pattern words;

    Determiner(String words) {
        this.words = Pattern.compile(words);
    }

    /** Returns what a folded word is. */
    static Determiner of(String word) {
        return Stream.of(values())
                .filter(one -> one.words.matcher(word).matches())
                .findFirst()
                .orElse(NONE);
    }

    boolean isDefinite() {
        return this == POSSESSIVE || this == ARTICLE;
    }
}
