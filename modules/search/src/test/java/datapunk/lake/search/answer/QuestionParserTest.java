package datapunk.lake.search.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.search.question.ParsedQuestion.Declined;
import datapunk.lake.search.question.ParsedQuestion.Understood;
import datapunk.lake.search.question.QuestionParser;
import datapunk.lake.search.question.Refusal;
import datapunk.lake.search.question.Rule;
import datapunk.lake.search.text.PhraseLists;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.EnumSource;

/** How questions are understood on Wednesday, 14 June 2023. */
class QuestionParserTest {
    private final QuestionParser parser =
            new QuestionParser(new TestNames(), LocalDate.of(2023, 6, 14), ZoneOffset.UTC);

    @ParameterizedTest
    @CsvFileSource(
            resources = {"questions.txt", "related.txt", "money.txt"},
            delimiter = '|',
            quoteCharacter = '^')
    void understands(String question, String expected) {
        assertEquals(expected, describe(question), () -> question + " was decided by " + findDecider(question));
    }

    @ParameterizedTest
    @EnumSource
    void eachRuleDecidesItsExample(Rule rule) {
        assertEquals(rule, findDecider(rule.example()));
        assertNotEquals("none", describe(rule.example()), rule.name());
    }

    @ParameterizedTest
    @EnumSource
    void eachRefusalDeclinesItsExample(Refusal refusal) {
        assertEquals(refusal, findDecider(refusal.example()));
    }

    @ParameterizedTest
    @CsvFileSource(resources = "periods.txt", delimiter = '|')
    void readsPeriods(String period, String expected) {
        String days = "none";
        if (parser.parse("km " + period) instanceof Understood understood) {
            HistoryQuery query = understood.query();
            days = query.from().map(Object::toString).orElse("") + ".."
                    + query.to().map(Object::toString).orElse("");
        }
        assertEquals(expected, days, period);
    }

    @Test
    void everyHealthSeriesInTheVocabularyCanBeAskedAbout() {
        for (String language : List.of("en", "de")) {
            for (String line : PhraseLists.readLines(language)) {
                if (line.matches("HealthKind\\.\\w+:.*")) {
                    String question = (language.equals("en") ? "average " : "Durchschnitt ")
                            + PhraseLists.expand(line.split(":", 2)[1]).getFirst();
                    String kind = line.split("[.:]", -1)[1].toLowerCase(Locale.ROOT);
                    assertEquals("average health value " + kind, describe(question), question);
                }
            }
        }
    }

    @Test
    void understandsEveryStandardQuestionThatItMayPropose() {
        for (String line : PhraseLists.readLines("nearest")) {
            String[] row = line.split(" \\| ", -1);
            String name = Map.of("PERSON_NAME", "Maja", "ARTIST_NAME", "Nina Simone", "AREA", "Leipzig")
                    .getOrDefault(row[0], "Iron Gym");
            assertNotEquals("none", describe(row[1].replace("#", name)), row[1]);
            assertEquals(describe(row[1].replace("#", name)), describe(row[2].replace("#", name)), row[2]);
        }
    }

    @Test
    void neverFailsAndNeverIgnoresAnUnknownWord() {
        var random = new Random(3);
        for (String language : List.of("en", "de")) {
            List<String> phrases = PhraseLists.readLines(language).stream()
                    .filter(line -> !line.startsWith("OTHER_WORD"))
                    .map(line -> PhraseLists.expand(line.split(":", 2)[1]).getFirst())
                    .toList();
            List<String> others = List.of(
                    "Rome",
                    "Maja",
                    "2022",
                    "31.2.2022",
                    "at 25:61",
                    "-",
                    "?",
                    "😀",
                    "\u0301",
                    "999 years ago",
                    "last 0 days",
                    "May",
                    "3",
                    "$1",
                    "over 10 km",
                    "after 2pm",
                    "or",
                    "than",
                    "Harbour Watch",
                    "lunch",
                    "museums",
                    "on days when I",
                    "after my",
                    "since",
                    "on the first day of my trip",
                    "seit meiner",
                    "and also");
            for (int i = 0; i < 500; i++) {
                List<String> words = new ArrayList<>();
                for (int count = random.nextInt(6); count >= 0; count--) {
                    List<String> source = random.nextInt(4) == 0 ? others : phrases;
                    words.add(source.get(random.nextInt(source.size())));
                }
                assertFalse(describe(String.join(" ", words)).isEmpty());
                words.add(random.nextInt(words.size() + 1), "barefoot");
                assertEquals("none", describe(String.join(" ", words)), words.toString());
            }
        }
    }

    /** Returns the values of the interpretation, or "none". */
    private String describe(String question) {
        if (!(parser.parse(question) instanceof Understood understood)) {
            return "none";
        }
        try {
            return RecordJson.write(QueryValidator.complete(understood.query())).getMap().values().stream()
                    .map(Object::toString)
                    .map(value -> value.replaceAll("\"(operation|subject)\":|\"", ""))
                    .collect(Collectors.joining(" "));
        } catch (FaultException e) {
            assertEquals("question-invalid", e.fault().code());
            return "none";
        }
    }

    private Enum<?> findDecider(String question) {
        return switch (parser.parse(question)) {
            case Understood understood -> understood.rule();
            case Declined declined -> declined.refusal();
        };
    }
}
