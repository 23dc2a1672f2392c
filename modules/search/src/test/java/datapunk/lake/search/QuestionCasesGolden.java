package datapunk.lake.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Database;
import datapunk.lake.search.subject.CallerData;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.Fixtures;
import datapunk.lake.testkit.TestServers;
import datapunk.lake.testkit.TimeLimit;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The questions and controls about an invented life, whose answers come from the plan that generated its files. */
@TimeLimit(seconds = 300)
class QuestionCasesGolden {
    @Test
    void answersEveryQuestionAndNoControl(@TempDir Path data) throws Exception {
        Path cases = Fixtures.folder().resolveSibling("cases/questions");
        Assumptions.assumeTrue(Files.exists(cases), "no fixtures here: " + cases);
        var file = new JsonObject(Files.readString(cases.resolve("questions.json")));
        try (var lake = new SearchLake(
                TestServers.copyLake("migrated", empty -> Schema.prepare(Database.at(empty.url()))), data, false)) {
            Owner owner = lake.newAccount();
            lake.load(owner, cases.resolve("life"));
            lake.settle(owner);
            for (String list : List.of("questions", "controls")) {
                assertFalse(file.getJsonArray(list).isEmpty());
                for (JsonObject one : CallerData.listObjects(file, list)) {
                    var answer = lake.answer(
                                    Request.automatic(owner, one.getString("q")).zone(file.getString("zone")))
                            .answer();
                    assertEquals(one.containsKey("expect"), answer.isPresent(), one.encode());
                    answer.ifPresent(found -> check(
                            one.getJsonObject("expect"),
                            new JsonObject(RecordJson.write(found).encode())));
                }
            }
        }
    }

    private static void check(JsonObject expected, JsonObject answer) {
        String shown = answer.encode();
        double tolerance = expected.getDouble("tolerance", 0.0);
        Map<String, Double> rows = new LinkedHashMap<>();
        CallerData.listObjects(answer, "rows")
                .forEach(row -> rows.put(row.getString("code", row.getString("name")), row.getDouble("value", 0.0)));
        assertFalse(answer.getJsonArray("evidence").isEmpty(), shown);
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
