package datapunk.lake.acceptance.answers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** The official TypeScript client, as a process of {@code tools/mcp-client}. It is installed when it is first needed. */
final class McpClient implements AutoCloseable {
    private final Process process;
    private final BufferedWriter commands;
    private final BufferedReader results;

    McpClient() throws IOException {
        process = new ProcessBuilder("sh", "../../tools/mcp-client/run.sh")
                .redirectErrorStream(true)
                .start();
        commands = process.outputWriter(StandardCharsets.UTF_8);
        results = process.inputReader(StandardCharsets.UTF_8);
    }

    /** Runs a command of {@code client.ts}. */
    JsonObject run(JsonObject command) {
        try {
            commands.write(command.encode() + "\n");
            commands.flush();
            String line = results.readLine();
            assertNotNull(line, "The client has ended. Run: sh tools/mcp-client/run.sh");
            assertEquals(0, line.indexOf('{'), line);
            return new JsonObject(line);
        } catch (IOException e) {
            throw new UncheckedIOException("The client has ended. Run: sh tools/mcp-client/run.sh", e);
        }
    }

    @Override
    public void close() {
        process.destroy();
    }
}
