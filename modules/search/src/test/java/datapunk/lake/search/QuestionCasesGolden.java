package datapunk.lake.search;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.AnswersApi.Outcome;
import datapunk.lake.bus.search.HistoryAnswer;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Database;
import datapunk.lake.search.subject.CallerData;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.Fixtures;
import datapunk.lake.testkit.TestServers;
import datapunk.lake.testkit.TimeLimit;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The questions and controls about an invented life, whose answers come from the plan that generated its files. */
@TimeLimit(seconds = 300)
class QuestionCasesGolden {
    /** The constructs of the second set that have no exact answer. A text is quoted instead. */
    private static final Set<String> UNSUPPORTED = Set.of("text");

    @Test
    void answersEveryQuestionAndNoControl(@TempDir Path data, @TempDir Path exports) throws Exception {
        Path first = Fixtures.folder().resolveSibling("cases/questions");
        Path second = first.resolveSibling("questions2");
        Assumptions.assumeTrue(Files.exists(first) && Files.exists(second), "no fixtures here: " + first);
        try (var lake = new SearchLake(
                TestServers.copyLake("migrated", empty -> Schema.prepare(Database.at(empty.url()))), data, false)) {
            Owner owner = lake.newAccount();
            lake.load(owner, first.resolve("life"));
            lake.settle(owner);
            askAll(lake, owner, readCases(first));

            JsonObject more = readCases(second);
            for (JsonObject file : CallerData.listObjects(more, "files")) {
                Files.writeString(exports.resolve(file.getString("name")), file.getString("text"));
            }
            lake.load(owner, exports);
            lake.settle(owner);
            askAll(lake, owner, more);
        }
    }

    private static JsonObject readCases(Path folder) throws IOException {
        return new JsonObject(Files.readString(folder.resolve("questions.json")));
    }

    /** A question with an unsupported construct may be declined, but must not get a wrong answer. */
    private static void askAll(SearchLake lake, Owner owner, JsonObject cases) {
        List<Executable> checks = new ArrayList<>();
        for (String list : List.of("questions", "controls")) {
            assertFalse(cases.getJsonArray(list).isEmpty());
            for (JsonObject one : CallerData.listObjects(cases, list)) {
                Outcome outcome =
                        lake.answer(Request.automatic(owner, one.getString("q")).zone(cases.getString("zone")));
                Optional<HistoryAnswer> answer = outcome.answer();
                if (answer.isPresent() || !UNSUPPORTED.contains(one.getString("construct", ""))) {
                    checks.add(() -> {
                        assertEquals(one.containsKey("expect"), answer.isPresent(), one.getString("q") + " " + outcome);
                        answer.ifPresent(found -> check(
                                one.getJsonObject("expect"),
                                new JsonObject(RecordJson.write(found).encode())));
                    });
                }
            }
        }
        assertAll(checks);
    }

    private static void check(JsonObject expected, JsonObject answer) {
        String shown = answer.encode();
        double tolerance = expected.getDouble("tolerance", 0.0);
        Map<String, Double> rows = new LinkedHashMap<>();
        CallerData.listObjects(answer, "rows")
                .forEach(row -> rows.put(row.getString("code", row.getString("name")), row.getDouble("value", 0.0)));
        boolean isZero = answer.getDouble("value", 1.0) == 0;
        assertTrue(isZero || !answer.getJsonArray("evidence").isEmpty(), shown);
        for (String key : expected.fieldNames()) {
            switch (key) {
                case "tolerance" -> {}
                case "value" -> assertEquals(expected.getDouble(key), answer.getDouble(key), tolerance, shown);
                case "names" ->
                    assertEquals(expected.getJsonArray(key).stream().collect(Collectors.toSet()), rows.keySet(), shown);
                case "top" ->
                    assertEquals(
                            expected.getJsonArray(key).getList(),
                            rows.keySet().stream()
                                    .filter(name -> !name.matches("Home|Work"))
                                    .limit(expected.getJsonArray(key).size())
                                    .toList(),
                            shown);
                case "values" ->
                    assertArrayEquals(
                            expected.getJsonArray(key).stream()
                                    .mapToDouble(value -> ((Number) value).doubleValue())
                                    .toArray(),
                            rows.values().stream()
                                    .mapToDouble(Double::doubleValue)
                                    .toArray(),
                            tolerance,
                            shown);
                case "rows" -> {
                    assertEquals(expected.getJsonObject(key).fieldNames(), rows.keySet(), shown);
                    rows.forEach((name, value) ->
                            assertEquals(expected.getJsonObject(key).getDouble(name), value, tolerance, shown));
                }
                default -> assertEquals(expected.getValue(key), answer.getValue(key), shown);
            }
        }
    }
}
