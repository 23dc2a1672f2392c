package datapunk.lake.bench.heavy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sweep must notice the faults that a correct server never shows it. */
class SweepChecksTest {
    private static PagingCheck.Walk walk(boolean isComplete, int... rows) {
        return new PagingCheck.Walk(
                IntStream.of(rows).mapToObj(row -> new UUID(0, row)).toList(), 1, isComplete, "");
    }

    @Test
    void noticesLostAndRepeatedRows() {
        PagingCheck.Walk all = walk(true, 1, 2, 3);
        assertEquals("", PagingCheck.compare(all, walk(false, 1, 2)));
        assertEquals("The list ends after 2 of at least 3 rows.", PagingCheck.compare(all, walk(true, 1, 2)));
        assertEquals("The rows depend on the page size.", PagingCheck.compare(all, walk(false, 1, 3)));
        assertEquals("A row is repeated.", PagingCheck.compare(all, walk(false, 1, 2, 2)));
    }

    @Test
    void noticesJsonThatIsCutOff(@TempDir Path folder) throws IOException {
        Path body = folder.resolve("body");
        assertTrue(SweepClient.isCompleteJson(Files.writeString(body, "{\"rows\":[{}]}")));
        assertFalse(SweepClient.isCompleteJson(Files.writeString(body, "{\"rows\":[{}")));
        assertFalse(SweepClient.isCompleteJson(Files.writeString(body, "")));
    }

    @Test
    void countsOnlySingleDefaultCallsAsFailedAlone() {
        var call = new ReadCall(new ReadOperation("/api/moves", Map.of(), Set.of(), false), Map.of());
        var cutOff = new CallResult(call, CallResult.INCOMPLETE, 1, 1, "", "");
        var report = new SweepReport(_ -> {});
        report.addCalls(List.of(cutOff), true);
        report.addCalls(List.of(cutOff, cutOff), false);
        assertEquals(0, report.summarise().getInteger("failed_alone"));
        report.addCalls(List.of(cutOff), false);
        assertEquals(1, report.summarise().getInteger("failed_alone"));
        assertEquals(4, report.summarise().getInteger("failed_calls"));
    }
}
