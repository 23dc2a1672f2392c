package datapunk.lake.bench.heavy;

import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.sample.life.LifeGenerator;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Times typed questions about the last year and all years, and what looking for a question costs other searches. */
public record AnswerTimings(LakeProcess lake) {
    private static final int WARM_UP = 5;
    private static final int ROUNDS = 3;
    private static final int ALL_YEARS_WARM_UP = 1;
    private static final int ALL_YEARS_ROUNDS = 2;
    private static final int SLOWEST = 8;
    private static final int SEARCH_ROUNDS = 30;

    /** This is longer than the shortest time to live that the cache accepts. */
    private static final int EXPIRY_MILLIS = 1_050;

    /** There are two for each subject, and then some for the shared conditions and for related queries. */
    private static final List<String> QUESTIONS = List.of(
            "which places did I visit most", "when was I last in Utrecht",
            "days per country", "how many days was I in the Netherlands",
            "how many countries did I visit", "which countries did I visit",
            "how many trips did I take", "what was my longest trip",
            "how far did I travel by train", "how often did I fly",
            "who did I write to most", "how many emails did I get from Aaron Abel",
            "how many workouts did I do", "what was my longest run",
            "how many steps did I take", "which day had the most steps",
            "how long did I sleep on average", "what was my longest sleep",
            "which artist did I listen to most", "how many hours of music did I listen to",
            "how many photos did I take", "in which month did I take the most photos",
            "how many episodes of Harbour did I watch", "which series did I watch most",
            "how many Spanish lessons did I have", "how many hours did I spend in meetings",
            "how many posts did I write", "when was my last post",
            "how many searches did I make", "what did I search for most",
            "how many web pages did I visit", "which websites did I visit most",
            "how many notes did I write", "when was my first note",
            "what was my average heart rate", "what was my highest heart rate",
            "where did I live", "how long did I live in the Netherlands",
            "who did I meet most often", "when did I last see Aaron Abel",
            "who had a birthday", "when was Aaron Abel's birthday",
            "how many emails did I get after 6pm", "on how many days did I walk more than 3 km",
            "on how many days did I not listen to music", "which month had the fewest web pages",
            "did I cycle or walk more", "how many kilomters did I cylce",
            "my average steps on days when I ran", "how many songs did I listen to during my runs",
            "how many photos did I take on my trips", "how many emails did I get on days when I listened to music");

    private static final List<String> SEARCHES = List.of(
            "hotel booking",
            "invoice 2024",
            "photos in Utrecht",
            "first aid course",
            "last minute flight",
            "how to sleep better");

    private static final Set<String> NEED_A_PERIOD = Set.of("who had a birthday");

    /** The subject is empty if there was no answer. */
    private record Timing(String question, String subject, double millis) {
        boolean isAnswered() {
            return !subject.isEmpty();
        }
    }

    /** Returns times in milliseconds, and the questions that got no answer. The cache stays changed until a restart. */
    public JsonObject measure() throws IOException, InterruptedException {
        JsonObject searches = timeSearches();
        lake.changeCache("queries", JsonObject.of("ttlSeconds", 1, "redis", false, "warming", false));
        List<Timing> ofYear = ask(QUESTIONS, " in " + LifeGenerator.LAST_YEAR, WARM_UP, ROUNDS);
        List<Timing> ofAllYears = ask(
                QUESTIONS.stream()
                        .filter(question -> !NEED_A_PERIOD.contains(question))
                        .toList(),
                "",
                ALL_YEARS_WARM_UP,
                ALL_YEARS_ROUNDS);
        JsonObject result = summarise(ofYear, "answers_missing", "answer_p95_ms");
        findMedians(ofYear.stream().filter(Timing::isAnswered), Timing::subject)
                .forEach((subject, millis) -> result.put("answer_" + subject + "_ms", millis));
        var slowest = new JsonObject();
        findMedians(ofAllYears.stream(), Timing::question).entrySet().stream()
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .limit(SLOWEST)
                .forEach(question -> slowest.put(question.getKey(), question.getValue()));
        return result.mergeIn(summarise(ofAllYears, "answers_all_years_missing", "answer_all_years_p95_ms"))
                .put("answers_all_years_slowest", slowest)
                .mergeIn(searches);
    }

    private List<Timing> ask(List<String> questions, String period, int warmUp, int rounds)
            throws IOException, InterruptedException {
        List<Timing> timings = new ArrayList<>();
        for (int round = -warmUp; round < rounds; round++) {
            for (String question : questions) {
                lake.pause(round < 0 ? 0 : EXPIRY_MILLIS);
                long start = System.nanoTime();
                JsonObject answer =
                        lake.json(formatPath(question + period), lake.key()).getJsonObject("answer");
                double millis = (System.nanoTime() - start) / 1e6;
                String subject = answer == null
                        ? ""
                        : answer.getJsonObject("interpretation").getString("subject");
                if (round >= 0) {
                    timings.add(new Timing(question, subject, millis));
                }
            }
        }
        return timings;
    }

    /** A question without an answer may have been fast for that reason, so there is no percentile then. */
    private static JsonObject summarise(List<Timing> timings, String missingField, String percentileField) {
        List<String> missing = timings.stream()
                .filter(timing -> !timing.isAnswered())
                .map(Timing::question)
                .distinct()
                .sorted()
                .toList();
        JsonObject result = JsonObject.of(missingField, missing);
        return missing.isEmpty()
                ? result.put(
                        percentileField,
                        findPercentile(timings.stream().map(Timing::millis).toList(), 95))
                : result;
    }

    private static Map<String, Double> findMedians(Stream<Timing> timings, Function<Timing, String> group) {
        return timings.collect(Collectors.groupingBy(
                group,
                TreeMap::new,
                Collectors.collectingAndThen(
                        Collectors.mapping(Timing::millis, Collectors.toList()),
                        millis -> findPercentile(millis, 50))));
    }

    /** The two forms of a search take turns to go first. */
    private JsonObject timeSearches() throws IOException, InterruptedException {
        List<Double> asking = new ArrayList<>();
        List<Double> baseline = new ArrayList<>();
        for (int round = -WARM_UP; round < SEARCH_ROUNDS; round++) {
            for (String text : SEARCHES) {
                for (boolean asks : List.of(round % 2 == 0, round % 2 != 0)) {
                    double millis = 1000 * lake.seconds(formatPath(text) + "&answer=" + asks);
                    if (round >= 0) {
                        (asks ? asking : baseline).add(millis);
                    }
                }
            }
        }
        List<Double> extra = IntStream.range(0, asking.size())
                .mapToObj(i -> asking.get(i) - baseline.get(i))
                .toList();
        return new JsonObject()
                .put("search_extra_ms", findPercentile(extra, 50))
                .put("search_p50_ms", findPercentile(asking, 50))
                .put("search_baseline_p50_ms", findPercentile(baseline, 50))
                .put("search_p95_ms", findPercentile(asking, 95))
                .put("search_baseline_p95_ms", findPercentile(baseline, 95));
    }

    private static String formatPath(String text) {
        return "/api/search?zone=Europe/Amsterdam&q=" + URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    static double findPercentile(List<Double> millis, int percent) {
        double value = millis.stream().sorted().toList().get(Math.ceilDiv(percent * millis.size(), 100) - 1);
        return Math.round(10 * value) / 10.0;
    }
}
