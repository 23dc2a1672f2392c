package datapunk.lake.app;

import com.sun.net.httpserver.HttpServer;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.run.RunningProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Runs the everyday commands once, so that the launcher learns which classes belong into their ahead-of-time cache.
 *
 * <p>The commands talk to a server in this process that gives every request the same response, which has the fields
 * that any of them reads. The user's lake is therefore not asked, and its logs and statistics show no searches that the
 * user did not make.
 */
public final class CommandTraining {
    private static final List<String> COMMANDS =
            List.of("--version", "status", "status --json", "search hotel", "day 2019-05-03", "--help");

    private CommandTraining() {}

    /** Takes an empty folder. Fails if any command does. */
    public static void main(String[] args) throws IOException {
        byte[] response = readResponse();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, response.length);
                exchange.getResponseBody().write(response);
            }
        });
        server.start();
        try {
            int port = server.getAddress().getPort();
            new RunningProcess(
                            ProcessHandle.current().pid(),
                            "127.0.0.1",
                            port,
                            "key",
                            false,
                            false,
                            0,
                            Optional.empty(),
                            Optional.empty())
                    .write(Path.of(args[0]));
            for (String command : COMMANDS) {
                int code = ScopedValue.where(GlobalOptions.ENVIRONMENT, Map.of("LAKE_DATA", args[0]))
                        .call(() -> Main.run(command.split(" ", -1)));
                if (code != 0) {
                    throw new IllegalStateException("\"" + command + "\" ended with code " + code + ".");
                }
            }
        } finally {
            server.stop(0);
        }
    }

    private static byte[] readResponse() throws IOException {
        try (InputStream in = CommandTraining.class.getResourceAsStream("training-response.json")) {
            return Objects.requireNonNull(in).readAllBytes();
        }
    }
}
