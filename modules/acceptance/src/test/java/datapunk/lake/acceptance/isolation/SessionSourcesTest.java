package datapunk.lake.acceptance.isolation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * No way of getting a browser session escapes the decision about the second factor. These tests find candidates in the
 * API and the sources, and {@link WriteCheck} watches the table of sessions during every write.
 */
@Tag("integrity")
class SessionSourcesTest {
    /** Public operations that open no session. */
    private static final Set<String> HARMLESS = Set.of("POST /api/oidc/sign-in/start");

    @Test
    void everyWriteThatNeedsNoSignInIsListed() {
        Set<String> found = Operation.ALL.stream()
                .filter(operation -> operation.access().equals("public"))
                .map(Operation::name)
                .filter(name -> !name.matches("(GET|HEAD) .*") && !HARMLESS.contains(name))
                .collect(Collectors.toSet());
        assertEquals(found, SessionSources.LISTED, SessionSources.HINT);
    }

    @Test
    void onlyTheListedOperationsCanStoreTheSecretOfASession() throws IOException {
        assertEquals(
                Set.of("session_open.sql", "password_open.sql", "sign_in.sql"),
                findSources("(?i)insert\\s+into\\s+session\\b|set\\s+secret_hash\\b"),
                SessionSources.HINT);
        assertEquals(
                Set.of("SessionRoutes.java", "PasswordSignIn.java", "OidcRoutes.java"),
                findSources("(?<!answer\\()(SessionApi\\.OPEN|PasswordApi\\.OPEN_SESSION|IdentityApi\\.SIGN_IN)\\b"),
                SessionSources.HINT);
    }

    private static Set<String> findSources(String regex) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        var found = new HashSet<String>();
        for (File module :
                Objects.requireNonNull(new File("..").listFiles(one -> new File(one, "src/main").exists()))) {
            try (Stream<Path> files = Files.walk(module.toPath().resolve("src/main"))) {
                for (Path file : files.filter(path -> path.toString().matches(".*\\.(java|sql)"))
                        .toList()) {
                    if (pattern.matcher(Files.readString(file)).find()) {
                        found.add(file.getFileName().toString());
                    }
                }
            }
        }
        return found;
    }
}
