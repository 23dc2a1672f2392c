package datapunk.lake.search;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.bus.search.QuestionReply;
import datapunk.lake.bus.search.QuotesApi.Quote;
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
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The questions about an invented life that only a passage of an email answers. */
@TimeLimit(seconds = 300)
class QuoteCasesGolden {
    @Test
    void quotesTheAnswerToEveryQuestionAboutAText(@TempDir Path data, @TempDir Path exports) throws Exception {
        Path life = Fixtures.folder().resolveSibling("cases/questions/life");
        Path file = Fixtures.folder().resolveSibling("cases/questions2/questions.json");
        Assumptions.assumeTrue(Files.exists(life) && Files.exists(file), "no fixtures here: " + file);
        var cases = new JsonObject(Files.readString(file));
        for (JsonObject export : CallerData.listObjects(cases, "files")) {
            Files.writeString(exports.resolve(export.getString("name")), export.getString("text"));
        }
        List<JsonObject> questions = CallerData.listObjects(cases, "questions").stream()
                .filter(one -> one.getString("construct").equals("text"))
                .toList();
        assertFalse(questions.isEmpty());
        try (var lake = new SearchLake(
                TestServers.copyLake("migrated", empty -> Schema.prepare(Database.at(empty.url()))), data, true)) {
            Owner owner = lake.newAccount();
            lake.load(owner, life, exports);
            // Passages are embedded when they are found, so the records need not be.
            lake.await(owner, status -> status.words().pending() == 0);
            for (JsonObject one : questions) {
                Request request = Request.automatic(owner, one.getString("q")).zone(cases.getString("zone"));
                String expected = one.getJsonObject("expect").getString("quote");
                var question = new AnswersApi.Interpret(request.build(), 0, true);
                List<Quote> quotes = QuestionReply.ask(lake.bus, question, true, true, RequestScope.NONE)
                        .await()
                        .quotes()
                        .quotes();
                assertTrue(quotes.stream().anyMatch(quote -> quote.text().contains(expected)), one + " " + quotes);
            }
        }
    }
}
