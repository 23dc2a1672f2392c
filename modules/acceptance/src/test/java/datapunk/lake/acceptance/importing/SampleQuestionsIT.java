package datapunk.lake.acceptance.importing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.sample.SampleLife;
import datapunk.lake.sample.SampleTakeout;
import datapunk.lake.sample.life.Address;
import datapunk.lake.sample.life.Episode;
import datapunk.lake.sample.life.Episode.Stay;
import datapunk.lake.sample.life.SamplePeriod;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Year;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The six questions that the demo suggests, in both languages. The expected answers come from the sample's episodes and
 * the text of its files, without any code of the lake. By the plan, Portugal is 9 to 18 May and the Alps 1 to 10 August.
 */
@Tag("slow")
class SampleQuestionsIT {
    private static final SamplePeriod PERIOD = SamplePeriod.ofYears(Year.of(2025), Year.of(2025));

    private final List<Episode> episodes = new ArrayList<>();
    private String statement;
    private long photosInTheAlps;

    @Test
    void eachSuggestedQuestionHasTheAnswerOfThePlan(@TempDir Path data) throws IOException {
        writeSample(data);
        SampleLife.tellDemo(PERIOD, (episode, _, _) -> episodes.add(episode));
        try (var lake = LakeUnderTest.fresh(data)) {
            var http = new LakeHttp(lake);
            String sample = lake.awaitEnd(lake.client.startSample()).getString("id");
            lake.settle();
            for (String language : List.of("en", "de")) {
                List<String> questions = suggest(http, language);
                assertEquals(6, questions.size());
                assertMoney(sumCardPayments("2025-05-(09|1[0-8])", ""), answer(http, questions.get(0)));
                assertEquals(
                        countVisits(place -> place.name().matches("Cinema|Gym")),
                        readRows(answer(http, questions.get(1))));
                assertPassage(http.json("/api/search/quotes?q=" + URLEncoder.encode(questions.get(2), UTF_8)));
                assertEquals(
                        countVisits(place -> place.name().startsWith("Restaurant") && place.lat() < 39),
                        readRows(answer(http, questions.get(3))));
                assertMoney(sumCardPayments("2025-05-18", "Hotel in Cedofeita"), answer(http, questions.get(4)));
                assertEquals(photosInTheAlps, answer(http, questions.get(5)).getLong("value"));
            }
            String next = http.text("/api/bookings?from=2026-05-09&to=2026-05-10");
            assertTrue(next.contains("Lisbon Airport") && next.contains("Hotel in Baixa"), next);
            lake.client.undo(sample);
            lake.settle();
            assertEquals(List.of(), suggest(http, "en"));
        }
    }

    /** Writes one year, without the pictures and measurements that no question is about. */
    private void writeSample(Path data) throws IOException {
        Path archive = Files.createDirectory(data.resolve("sample")).resolve("eleven-years.zip");
        SampleTakeout.writeDemo(archive, PERIOD);
        try (var zip = FileSystems.newFileSystem(archive);
                var files = Files.walk(zip.getPath("/"))) {
            statement = Files.readString(zip.getPath("Bank/statement.xml"));
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (file.toString().matches(".*/Photos from 2025/IMG_202508(0[1-9]|10)_.*json")) {
                    photosInTheAlps++;
                } else if (file.toString().matches(".*(/Fit/.*|\\.png)")) {
                    Files.delete(file);
                }
            }
        }
        assertTrue(photosInTheAlps > 10);
    }

    private static List<String> suggest(LakeHttp http, String language) {
        return http.json("/api/answers/suggestions?language=" + language).getJsonArray("questions").stream()
                .map(String::valueOf)
                .toList();
    }

    private static JsonObject answer(LakeHttp http, String question) {
        JsonObject page = http.json("/api/search?q=" + URLEncoder.encode(question, UTF_8));
        assertTrue(page.containsKey("answer"), () -> question + ": " + page.encode());
        return page.getJsonObject("answer");
    }

    /** Adds up what was paid by card on some days, without tickets and orders, which are paid on the web. */
    private BigDecimal sumCardPayments(String days, String payee) {
        Pattern entry = Pattern.compile("<Ntry><Amt Ccy=\"EUR\">([\\d.]+).*<Dt>" + days + "<.*CCRD.*<Nm>" + payee);
        List<BigDecimal> amounts = statement
                .lines()
                .filter(line -> !line.matches(".*(Kite Air|Long Rails|<Ustrd>Order).*"))
                .flatMap(line -> entry.matcher(line).results())
                .map(match -> new BigDecimal(match.group(1)))
                .toList();
        assertFalse(amounts.isEmpty());
        return amounts.stream().reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private static void assertMoney(BigDecimal euros, JsonObject answer) {
        assertEquals(
                "[{\"currency\":\"EUR\",\"amount\":\"" + euros + "\"}]",
                answer.getJsonArray("amounts").encode());
    }

    private static void assertPassage(JsonObject page) {
        String passage = page.getJsonArray("quotes").getJsonObject(0).getString("text");
        assertTrue(passage.contains("The warranty of the washing machine lasts five years"), passage);
    }

    private Map<String, Long> countVisits(Predicate<Address> places) {
        Map<String, Long> visits = episodes.stream()
                .flatMap(episode -> episode instanceof Stay stay ? Stream.of(stay.address()) : Stream.empty())
                .filter(places)
                .collect(Collectors.groupingBy(Address::name, Collectors.counting()));
        assertTrue(visits.size() > 1);
        return visits;
    }

    private static Map<String, Long> readRows(JsonObject answer) {
        return answer.getJsonArray("rows").stream()
                .map(JsonObject.class::cast)
                .collect(Collectors.toMap(row -> row.getString("name"), row -> row.getLong("value")));
    }
}
