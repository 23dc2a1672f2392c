package datapunk.lake.acceptance.editing;

import static datapunk.lake.acceptance.support.LakeProgram.assertPrints;
import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.acceptance.support.CommitGate;
import datapunk.lake.acceptance.support.DatabaseContent;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.app.client.SearchClient;
import datapunk.lake.app.client.SelectionClient;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the command, and kills the lake in the middle of a deletion. */
@Tag("integrity")
class SelectCommandIT {
    private static final DateTimeFormatter WHATSAPP = DateTimeFormatter.ofPattern("dd/MM/yyyy, HH:mm", Locale.ROOT);

    @Test
    void aDeletionContinuesAfterAKill(@TempDir Path folder) {
        var start = LocalDateTime.of(2024, 3, 13, 10, 0);
        String chat = IntStream.range(0, 1_500)
                .mapToObj(i -> WHATSAPP.format(start.plusMinutes(10L * i))
                        + (i % 2 == 0 ? " - Maja Holm: " : " - Ada: ") + (i < 1_200 ? "Quince " : "Pear ") + i + "\n")
                .collect(Collectors.joining());
        Path file = Takeout.file(folder.resolve("WhatsApp Chat with Maja Holm.txt"), chat);
        TestDatabase database = LakeUnderTest.newDatabase();
        try (var program = new LakeProgram(folder.resolve("data"), database.url())) {
            LakeProgram.ServingLake lake = program.up();
            LakeUnderTest.awaitEnd(
                    lake.client(),
                    lake.client().startImportOf(List.of(file.toString()), List.of(), Map.of(), Optional.of(false)));
            var search = new SearchClient(lake.client());
            Await.valueWithBackoff(
                    "the chat is indexed",
                    () -> Optional.of(search.search(JsonObject.of("kind", "chat")))
                            .filter(page -> page.getInteger("total") == 1_500));
            assertEquals(
                    1_500, program.run("search", "--kind=chat", "--json").json().getInteger("total"));
            assertPrints(0, "300  other messages in the same conversations", program.run("select", "search", "quince"));
            String id =
                    program.run("select", "search", "quince", "--json").json().getString("id");
            assertPrints(0, "Hidden: 1,200 items.", program.run("select", "hide", id));
            assertPrints(0, "Restored: 1,200 items.", program.run("select", "restore", id));
            Path csv = folder.resolve("quince.csv");
            assertPrints(0, "Saved", program.run("export", "--selection", id, csv.toString()));
            assertEquals(1_201, LakeProgram.text(csv).lines().count());
            assertPrints(1, "Nothing was deleted. Add --yes", program.run("select", "delete", id));

            try (var gate = new CommitGate(database, "selection", "new.done > 1000")) {
                new SelectionClient(lake.client()).request(id, "delete", JsonObject.of());
                gate.awaitImport();
                assertPrints(0, "Deleted so far: 1,000 of 1,200 items.", program.run("select"));
                gate.killWhenHeld(lake);
            }
            assertEquals(500, DatabaseContent.number(database, "select count(*) from item"));

            try (var _ = LakeUnderTest.over(database, folder.resolve("data"))) {
                Await.until(
                        "the deletion has ended",
                        () -> program.run("select").out().contains("Deleted: 1,200 items."));
                assertEquals(300, DatabaseContent.number(database, "select count(*) from item"));
                assertEquals(
                        300, DatabaseContent.number(database, "select count(*) from item where body like 'Pear%'"));
                assertPrints(0, "Your own file, which the lake never", program.run("select", "delete", id, "--yes"));
            }
        }
    }
}
