package datapunk.lake.acceptance.accounts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.Chromium;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** npm's {@code oidc-provider} on loopback. It listens only after the command {@code start}. */
final class OidcProviderProcess implements AutoCloseable {
    /** It has characters that must be encoded for HTTP Basic authentication. */
    private static final String CLIENT_SECRET = "hush:+%/=";

    private final int port = FreePorts.one();
    private final Process process;
    private final PrintWriter commands;
    private final BufferedReader replies;

    /** A provider that knows the lakes on these ports of 127.0.0.1. */
    OidcProviderProcess(int... lakePorts) {
        var command = new ArrayList<>(List.of("node", "testing/oidc-provider.js", String.valueOf(port), CLIENT_SECRET));
        Arrays.stream(lakePorts).forEach(lake -> command.add("http://127.0.0.1:" + lake + "/oidc-callback"));
        try {
            process = new ProcessBuilder(command)
                    .directory(Chromium.PACKAGES.getParent().toFile())
                    .redirectError(ProcessBuilder.Redirect.appendTo(
                            Path.of("target/oidc-provider.log").toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        commands = new PrintWriter(process.outputWriter(UTF_8), true);
        replies = process.inputReader(UTF_8);
    }

    String origin() {
        return "http://127.0.0.1:" + port;
    }

    /** The settings of a lake on this port. */
    Map<String, String> settings(int lakePort) {
        return Map.of(
                "LAKE_PORT",
                String.valueOf(lakePort),
                "LAKE_OPEN",
                "false",
                "LAKE_OIDC_ISSUER",
                origin() + "/application/o/lake/",
                "LAKE_OIDC_CLIENT_ID",
                "lake",
                "LAKE_OIDC_CLIENT_SECRET",
                CLIENT_SECRET,
                "LAKE_OIDC_NAME",
                "Home ID");
    }

    /** Runs {@code start}, {@code stop}, {@code rotate} or {@code fault NAME}, and waits for its effect. */
    void run(String command) {
        commands.println(command);
        assertTrue(
                assertTimeoutPreemptively(Await.GUARD, () -> replies.lines().anyMatch("ok"::equals)),
                "The provider has ended; see target/oidc-provider.log");
    }

    /** Fills in the provider's form, once the tab shows it. */
    static void logIn(BrowserSession tab, String user) {
        tab.page.getByLabel("Provider user").fill(user);
        tab.button("Continue").click();
    }

    @Override
    public void close() {
        commands.close();
        process.destroy();
    }
}
