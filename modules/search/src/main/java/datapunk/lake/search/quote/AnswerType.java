package datapunk.lake.search.quote;

import datapunk.lake.model.text.WordPattern;
import datapunk.lake.search.text.Tokens;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a question expects, and how that looks in a sentence. The first type that fits is the question's. */
enum AnswerType {
    DURATION(
            "how long|wie lange?|notice period|kundigungsfrist",
            Forms.COUNT
                    + "[ -]?(?:\\p{L}+ )?(?:min|hour|day|night|week|month|year|decade|centur|stunde|tag|nächte|woche"
                    + "|monat|jahr)|(?:until|bis)\\b.{0,20}\\d"),
    COUNT("how (?:many|old|far|big|large|tall|high|heavy)|percent\\w*|wie ?viele|wie (?:alt|weit|gross)", Forms.COUNT),
    TIME("what time|wie ?viel uhr|uhrzeit", Forms.TIME),
    DATE(
            "^(?:\\w+ )?(?:when|wann)|(?:what|which|welche\\w?) (?:date|day|month|year|tag|monat|jahr)|deadline"
                    + "|\\w*(?:frist|datum)",
            Forms.TIME + "|" + Forms.DATE),
    AMOUNT(
            "how (?:much|expensive)|costs?|price|fee|total|salary|deposit|wie ?viel|wie (?:teuer|hoch)|(?:ge)?kostete?"
                    + "|\\w*(?:preis|betrag)",
            "\\p{Sc} ?\\d|\\d ?\\p{Sc}|(?:eur|usd|gbp|chf) ?\\d|\\d ?(?:eur|usd|gbp|chf|dollar|pound|franken|kr\\b|%)"),
    ADDRESS(
            "address|\\w*adresse|anschrift",
            "\\w@\\w|\\d \\p{L}+ (?:st|road|rd|ave|lane)|(?:stra(?:ß|ss)e|str\\.|weg|platz) \\d"),
    CODE(
            "number|reference|id|pin|iban|password|\\w*(?:nummer|code|passwort|zeichen)",
            "•••|\\b(?!(?:19|20)\\d\\d\\b)(?=[\\p{L}-]{0,12}\\d)[\\p{L}\\d-]{3,}|(?-i:\\b\\p{Lu}{5,}\\b)");

    private final Pattern question;
    private final Pattern answer;

    private static final class Forms {
        static final String COUNT =
                "(?:(?<!\\d)\\d+|\\b(?:one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|twenty"
                        + "|thirty|hundred|thousand|million|zwei|drei|vier|fünf|sechs|sieben|acht|neun|zehn|elf|zwölf)\\b)";
        static final String TIME = "\\b\\d\\d?(?::\\d\\d| ?(?:[ap]\\.?m\\b|uhr|o'clock))|\\b(?:noon|midnight)";
        static final String DATE = "\\b(?:(?:1\\d|20)\\d\\ds?\\b|\\d\\d?[./]\\d\\d?[./]|\\d\\d?(?:st|nd|rd|th)\\b"
                + "|(?:januar|februar|jul|jun)[yie]?\\b|march\\b|märz|april|(?-i:Ma[yi])\\b|august|o[ck]tober"
                + "|(?:sept|nov|de[cz])ember|(?:mon|tues|wednes|thurs|fri|satur|sun)day|tomorrow|tonight|morgen"
                + "|(?:mon|diens|donners|frei|sams|sonn)tag|mittwoch)";
    }

    AnswerType(String question, String answer) {
        this.question = WordPattern.compile("\\b(?:" + question + ")\\b");
        this.answer = WordPattern.compile("(?iu)" + answer);
    }

    static Optional<AnswerType> detect(String question) {
        String words = Tokens.normalise(question);
        return Stream.of(values())
                .filter(type -> type.question.matcher(words).find())
                .findFirst();
    }

    /** Whether a sentence has such a value that the question does not have itself. */
    boolean occursIn(String sentence, String asked) {
        return answer.matcher(sentence).results().anyMatch(value -> !asked.contains(value.group()));
    }
}
