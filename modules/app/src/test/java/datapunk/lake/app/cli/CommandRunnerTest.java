package datapunk.lake.app.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandRunnerTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(String line) {
        String[] args = line.isEmpty() ? new String[0] : line.split(" ", -1);
        var root = LakeCommand.createFor(args).setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
        return new CommandRunner(root).run(args);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "upload | Unknown command \"upload\".",
                "statuss | Did you mean status",
                "help nope | Unknown command \"nope\".",
                "service nope | ./lake service --help",
                "status --nope | Unknown option \"--nope\".",
                "status extra | Unexpected argument \"extra\".",
                "up --port x | ./lake up --help",
                "day 2019-02-30 | Invalid date \"2019-02-30\""
            })
    void invalidUsageExitsWith2AndIsJsonOnRequest(String line, String expected) {
        assertEquals(2, run(line));
        assertTrue(err.toString().contains(expected), err::toString);
        assertEquals("", out.toString());

        assertEquals(2, run(line + " --json"));
        var error = new JsonObject(out.toString());
        assertTrue(error.getString("error").contains(expected), error::encode);
        assertEquals(2, error.getInteger("exitCode"));
    }

    @Test
    void aFailureIsJsonOnRequest() {
        assertEquals(1, run("import /no/such/file --json"));
        var error = new JsonObject(out.toString());
        assertTrue(error.getString("error").contains("/no/such/file"), error::encode);
        assertEquals(1, error.getInteger("exitCode"));
    }

    @ParameterizedTest
    @CsvSource({
        "'', Usage: lake [",
        "help, Usage: lake [",
        "help import, Usage: lake import",
        "help edit note, Usage: lake edit note"
    })
    void helpShowsTheNamedCommand(String line, String expected) {
        assertEquals(0, run(line));
        assertTrue(out.toString().startsWith(expected), out::toString);
    }
}
