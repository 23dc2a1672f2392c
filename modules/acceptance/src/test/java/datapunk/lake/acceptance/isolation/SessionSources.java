package datapunk.lake.acceptance.isolation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.testkit.TestDatabase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The operations that the manual lists as ways of getting a browser session. */
final class SessionSources {
    static final String HINT = "Make it ask for the second factor or say why not, under \"Ways to get a session\" in"
            + " docs/operating/security.md.";

    static final Set<String> LISTED = readListed();

    private SessionSources() {}

    private static Set<String> readListed() {
        try {
            String page = Files.readString(Path.of("../../docs/operating/security.md"));
            return Pattern.compile("(?m)^\\| [^|]+ \\| `([A-Z]+ /[^`]+)` \\| (Yes|No: \\w)")
                    .matcher(page.split("## Ways to get a session", -1)[1].split("\n## ", -1)[0])
                    .results()
                    .map(row -> row.group(1))
                    .collect(Collectors.toSet());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends a request, and fails if a new session secret works afterwards although its operation is not listed. */
    static void assertListedIfUsed(TestDatabase database, Request request, Runnable send) {
        String before = database.queryText("select coalesce(array_agg(secret_hash), '{}')::text from session");
        send.run();
        if (!database.queryText("select count(*) from session where secret_hash <> all ('" + before + "')")
                .equals("0")) {
            String name = Operation.of(request).name();
            assertTrue(LISTED.contains(name), name + " has opened a session. " + HINT);
        }
    }
}
