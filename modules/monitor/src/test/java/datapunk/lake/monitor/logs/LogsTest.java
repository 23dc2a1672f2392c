package datapunk.lake.monitor.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.trace.Tracing;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.logging.FileHandler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogsTest {
    @TempDir
    private Path data;

    private static LogRecord event(String message) {
        var event = new LogRecord(Level.INFO, message);
        event.setLoggerName("datapunk.lake.Test");
        event.setInstant(Instant.EPOCH);
        return event;
    }

    private FileHandler handler(String name, boolean json, int bytes) throws IOException {
        var handler = new FileHandler(
                Files.createDirectories(LogFiles.folder(data)).resolve(name).toString(), bytes, 12, true);
        handler.setFormatter(new LogFormat(json));
        handler.setEncoding("UTF-8");
        return handler;
    }

    private static List<String> column(List<LogEntry> entries, String key) {
        return entries.stream().map(entry -> entry.get(key)).toList();
    }

    @Test
    void aMessageCannotForgeALineOrAField() {
        String line = new LogFormat(true).format(event("event=x why=\"a \"b\"\ntime=1\" level=SEVERE"));
        assertEquals(1, line.lines().count());
        assertEquals(
                JsonObject.of(
                        "time",
                        "1970-01-01T00:00:00.000Z",
                        "level",
                        "INFO",
                        "logger",
                        "datapunk.lake.Test",
                        "event",
                        "x",
                        "why",
                        "a \"b",
                        "message",
                        "time=1\" level=SEVERE"),
                new JsonObject(line));
    }

    @Test
    void anImportIsNamedEvenWithoutTracing() {
        var id = UUID.randomUUID();
        assertEquals(
                "time=1970-01-01T00:00:00.000Z level=INFO logger=datapunk.lake.Test event=x import=" + id + "\n",
                Tracing.OFF.ofImport(id).start("step").enter(() -> new LogFormat(false).format(event("event=x"))));
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void anEntryWithAStackTraceIsReadBackWithoutTheInput(boolean json) throws IOException {
        LogRecord event = event("event=failed detail=\"für später\"");
        event.setThrown(new IllegalStateException("outer", new NumberFormatException("For input string: \"diary\"")));
        FileHandler handler = handler("lake.%g.log", json, 1 << 20);
        handler.publish(event);
        handler.close();
        LogEntry read = new LogReader(data, _ -> true).next(9).getFirst();
        assertEquals("für später", read.get("detail"));
        assertTrue(
                read.get("exception")
                        .matches(
                                "(?s)java.lang.IllegalStateException: outer\n\tat .*\nCaused by: \\S+ For input string: …\n.*"),
                read::text);
    }

    @Test
    void followingSeesEveryEntryOnceAcrossRotations() throws IOException {
        var random = new Random(32);
        var reader = new LogReader(data, _ -> true);
        FileHandler handler = handler("lake.%g.log", false, 500);
        List<LogEntry> seen = new ArrayList<>();
        for (int i = 0; i < 600; i++) {
            handler.publish(event("n=" + i));
            if (random.nextInt(25) == 0 || i % 50 == 49) {
                seen.addAll(reader.next(1000));
            }
        }
        handler.close();
        assertEquals(IntStream.range(0, 600).mapToObj(Integer::toString).toList(), column(seen, "n"));
    }

    @Test
    void processesAreMergedByTimeAndAnUnfinishedLineWaits() throws IOException {
        Path folder = Files.createDirectories(LogFiles.folder(data));
        Files.writeString(folder.resolve("lake.0.log"), "time=1 n=a\ntime=3 n=c\ntime=5 n=");
        Files.writeString(folder.resolve("lake-joined.0.0.log"), "{\"time\":\"2\",\"n\":\"b\"}\ntime=4 n=d\n");
        var reader = new LogReader(data, entry -> !entry.get("n").equals("d"));
        assertEquals(List.of("b", "c"), column(reader.next(2), "n"));
        Files.writeString(folder.resolve("lake.0.log"), "e\n", StandardOpenOption.APPEND);
        assertEquals(List.of("e"), column(reader.next(2), "n"));
    }
}
