package datapunk.lake.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bench.search.XquadFiles;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The smallest run of all parts, on the real jar. */
@Tag("slow")
class SearchBenchIT {
    private static final List<String> TOPICS = List.of(
            "Your room at the hotel is booked for two nights and breakfast is served until ten. ",
            "The garage has replaced the brakes of your car and the invoice is due next week. ",
            "Tomatoes grow well on a sunny balcony if you water them early in the morning. ");

    @Test
    void reportsEveryTargetBesideItsBaseline(@TempDir Path folder) throws Exception {
        System.setProperty("lake.flags", "-XX:+UseSerialGC -XX:TieredStopAtLevel=1");
        System.setProperty("lake.jar", System.getProperty("lake.jar", "../app/target/lake.jar"));
        StringBuilder mailbox = new StringBuilder();
        for (int i = 0; i < TOPICS.size(); i++) {
            mailbox.append("From a@a.invalid Wed Jan  1 00:00:00 2020\nFrom: a@a.invalid\n")
                    .append("Date: Wed, 01 Jan 2020 0" + i + ":00:00 +0000\nMessage-ID: <" + i + "@test.invalid>\n\n");
            for (int copy = 0; copy < 6; copy++) {
                mailbox.append(TOPICS.get(i)).append(copy).append('\n');
            }
            mailbox.append('\n');
        }
        Files.writeString(folder.resolve("test.mbox"), mailbox);
        Files.writeString(folder.resolve("queries.tsv"), "1\thotel rooms\n2\tcar invoices\n");
        Files.writeString(folder.resolve("qrels.txt"), "1 0 0 1\n2 0 1 1\n");

        XquadFiles.write(
                folder,
                "en",
                TOPICS.subList(0, 2),
                List.of("which hotel room is booked", "who replaced the car brakes"));
        XquadFiles.write(
                folder,
                "de",
                List.of("Das Zimmer ist gebucht.", "Die Bremsen sind neu."),
                List.of("Zimmer", "Bremsen"));
        SearchBench bench = new SearchBench();
        String[] arguments = {
            "--collection=" + folder, "--xquad=" + folder, "--texts=500", "--embeddings=100", "--queries=5"
        };
        assertEquals(0, new CommandLine(bench).execute(arguments));

        JsonObject result = bench.result;
        for (String field : List.of("ndcg_words", "ndcg_words_baseline", "ndcg_hybrid", "ndcg_hybrid_baseline")) {
            assertEquals(1, result.getDouble(field), field);
        }
        assertEquals(100, result.getInteger("recall_embeddings"));
        assertEquals(1, result.getDouble("paragraphs_own"));
        assertEquals(1, result.getDouble("paragraphs_last_own"));
        assertEquals(0.5, result.getDouble("quotes_en_found"), "of each two questions, one is a statement");
        assertEquals(0, result.getDouble("quotes_en_absent"));
        assertEquals(605, result.getInteger("absent_all_texts"));
        assertTrue(result.getDouble("short_query_en_text_en") > 0.3, "meaning finds texts without the query's words");
        for (String field : List.of(
                "words_p95_ms",
                "words_p95_ms_postgres",
                "meaning_p95_ms",
                "meaning_p95_ms_exact_scan",
                "quotes_added_results",
                "recall_at_10",
                "index_ratio_to_lucene",
                "absent_short",
                "short_embed_cpu_s",
                "languages_final_rss_mb",
                "peak_rss_mb")) {
            assertTrue(result.getDouble(field) > 0, field);
        }
    }
}
