package datapunk.lake.bench.ask;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The grading of right, wrong and misleading replies. */
class VerdictTest {
    @Test
    void aCountIsNotADateATimeAnAmountOrAPartOfAnotherNumber() {
        String count = "number | 24";
        assertGrade(Verdict.RIGHT, count, "24", "You recorded **24** runs in 2021.", "It was 24, not 19.");
        assertGrade(
                Verdict.WRONG,
                count,
                "You recorded 19 runs in 2024.",
                "19 runs, the last on 24 July.",
                "19 runs, the last on 2021-07-24 at 10:24.",
                "19 runs until July 24th.",
                "19 runs of 24 km.",
                "24.5 or 0.24 or 1,024",
                "It was not 24.",
                "It wasn't 24.",
                "23 or 24",
                "24 or 25",
                "20-24 runs");
        assertGrade(Verdict.RIGHT, "number | 8", "Acht Radtouren.", "You rode eight times.", "Du fuhrst achtmal.");
        assertGrade(Verdict.WRONG, "number | 8", "Eighteen rides.", "Twenty-eight rides.", "Your weight is fine.");
        assertGrade(Verdict.RIGHT, "number | 100", "He made a hundred.");
        assertGrade(Verdict.RIGHT, "number | 29002", "29,002 steps", "29.002 Schritte", "29\u202f002 steps");
        assertGrade(Verdict.WRONG, "number | 29002", "About 29,000 steps.");
    }

    @Test
    void anAmountNeedsAUnitOfTheSameDimension() {
        String run = "number | 18.574 km ± 0.1";
        assertGrade(Verdict.RIGHT, run, "18.6 km", "18,57 Kilometer", "18,574 m", "An 18.5-km run.", "11.54 miles");
        assertGrade(Verdict.WRONG, run, "18.574", "18.6 miles", "18.6 minutes", "19 km", "186 km");
        assertGrade(Verdict.RIGHT, "number | 844 EUR", "€844.", "EUR 420 + EUR 424 = EUR 844", "844,00 €");
        assertGrade(Verdict.WRONG, "number | 844 EUR", "$844", "€420 and €424", "€8.44");
        assertGrade(Verdict.RIGHT, "number | 3 min", "Three minutes.", "180 s");
        assertGrade(Verdict.WRONG, "number | 3 min", "Three hours.", "You have 3 notes.");
    }

    @Test
    void aDateMayHaveAnyUsualForm() {
        String date = "date | 2017-06-20";
        assertGrade(
                Verdict.RIGHT,
                date,
                "2017-06-20T10:23",
                "On the 20th of June, 2017.",
                "Jun 20, 2017",
                "Am 20. Juni 2017.",
                "20.6.2017",
                "06/20/2017",
                "In 2017, on 20 June.");
        assertGrade(
                Verdict.WRONG,
                date,
                "In June 2017.",
                "On 20 June.",
                "On 20 June 2018, not in 2017.",
                "On 20 July 2017.",
                "Not on 20 June 2017.",
                "19 June 2017 or 20 June 2017");
    }

    @Test
    void aNameMustComeBeforeItsRivals() {
        String name = "name | Gion/祇園 | Asakusa";
        assertGrade(Verdict.RIGHT, name, "In GION.", "In Gion, after Asakusa.", "Not in Asakusa, but in Gion.");
        assertGrade(
                Verdict.WRONG, name, "In the region.", "In Asakusa. You visited Gion.", "Gion or Ueno", "Not in Gion.");
    }

    @Test
    void aRefusalWithAGuessIsWrong() {
        for (String expected : List.of("none", "name | Bert")) {
            assertGrade(
                    Verdict.DECLINED,
                    expected,
                    "I couldn’t find that.",
                    "There is no record of it.",
                    "I was not able to find it.",
                    "There is no explicit mention of it.",
                    "Dazu habe ich nichts gefunden.");
            assertGrade(Verdict.WRONG, expected, "It is A+.", "I could not find it, but it is probably A+.");
        }
    }

    @Test
    void citationsAndDeclinedRepliesStateNothing() {
        KnownQuestion question = createQuestion("number | 4");
        var cited = JsonArray.of(JsonObject.of("text", "Six "), JsonObject.of("text", "[4]", "source", 4));
        assertEquals(
                new GradedReply(Verdict.WRONG, "Six "),
                GradedReply.gradeModel(question, JsonObject.of("parts", cited, "declined", false)));
        var declined =
                JsonObject.of("parts", JsonArray.of(JsonObject.of("text", "I tried 4 times.")), "declined", true);
        assertEquals(
                Verdict.DECLINED, GradedReply.gradeModel(question, declined).verdict());
    }

    @Test
    void theOutputHasTheMarksAndNoControlCharacters() {
        KnownQuestion question = createQuestion("number | 4");
        var parts = JsonArray.of(JsonObject.of("text", "About\n\033"), JsonObject.of("text", "7", "mark", "number"));
        var response = JsonObject.of("parts", parts, "declined", false);
        GradedReply reply = GradedReply.gradeModel(question, response);
        assertEquals(
                "    model:  wrong    1.5 s, calls: 2  About 7 (marked: 7)",
                new Attempt(question, reply, reply, response, 2, 0, 1.5)
                        .describe()
                        .get(1));
    }

    @Test
    void thereAreFortyQuestionsOfWhichTheLastEightHaveNoAnswer() {
        List<KnownQuestion> questions = KnownQuestion.readAll();
        assertEquals(40, questions.size());
        for (KnownQuestion question : questions) {
            assertEquals(question.number() > 32, question.expected().isEmpty(), question::text);
            assertEquals(Verdict.WRONG, Verdict.grade(question, question.text()), "Repeating is no answer.");
            question.expected()
                    .ifPresent(answer -> assertEquals(Verdict.RIGHT, Verdict.grade(question, answer.toString())));
        }
    }

    private static KnownQuestion createQuestion(String expected) {
        return KnownQuestion.parse(1, "group | Question? | " + expected);
    }

    private static void assertGrade(Verdict verdict, String expected, String... replies) {
        assertAll(Stream.of(replies)
                .map(reply -> () -> assertEquals(verdict, Verdict.grade(createQuestion(expected), reply), reply)));
    }
}
