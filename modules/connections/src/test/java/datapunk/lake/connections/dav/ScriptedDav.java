package datapunk.lake.connections.dav;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import datapunk.lake.bus.connections.ConnectionSettings;
import datapunk.lake.connections.source.RemoteAccount;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A CalDAV and CardDAV server whose files have paths such as {@code /home/a.ics}. A sync token counts the changes. */
final class ScriptedDav implements AutoCloseable {
    private static final Pattern TOKEN = Pattern.compile("<sync-token>(\\d+)<");

    /** What is changed only here is in no report of changes. */
    final Map<String, String> files = new ConcurrentSkipListMap<>();

    /** The status of each file that is listed, but not delivered. */
    final Map<String, Integer> refusals = new ConcurrentHashMap<>();

    /** A request for a listing is refused if its body contains one of these. */
    final Set<String> refusedQueries = ConcurrentHashMap.newKeySet();

    private final List<String> changes = new CopyOnWriteArrayList<>();
    private final HttpServer server =
            HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);

    ScriptedDav() throws IOException {
        server.createContext("/", this::handle);
        server.start();
    }

    void put(String path, String text) {
        files.put(path, text);
        changes.add(path);
    }

    void delete(String path) {
        files.remove(path);
        changes.add(path);
    }

    /** Refuses the token that a client has now. */
    void expireToken() {
        refusedQueries.add("<sync-token>" + changes.size() + "<");
        changes.add("");
    }

    /** Returns an account for a path of this server, with the chosen collections. */
    RemoteAccount describe(String path, String... chosen) {
        var settings = new ConnectionSettings(
                ConnectionSettings.Kind.CALDAV,
                "Test",
                "http://127.0.0.1:" + server.getAddress().getPort() + path,
                "ada",
                "secret",
                true,
                "",
                List.of(chosen),
                Optional.empty(),
                Optional.empty());
        return new RemoteAccount(settings, InetAddress::isLoopbackAddress);
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            String query = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            int status;
            String body;
            if (query.isEmpty()) {
                status = refusals.getOrDefault(path, files.containsKey(path) ? 200 : 404);
                body = files.getOrDefault(path, "");
            } else {
                status = refusedQueries.stream().anyMatch(query::contains) ? 400 : 207;
                boolean isDeep = "1".equals(exchange.getRequestHeaders().getFirst("Depth"));
                body = "<multistatus xmlns='DAV:'>%s<sync-token>%d</sync-token></multistatus>"
                        .formatted(answer(path, query, isDeep).collect(Collectors.joining()), changes.size());
            }
            exchange.getResponseHeaders().add("Connection", "close");
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
        }
    }

    private Stream<String> answer(String path, String query, boolean isDeep) {
        Stream<String> all = files.keySet().stream();
        if (query.contains("displayname")) {
            Stream<String> found = isDeep ? all.map(file -> file.replaceFirst("[^/]*$", "")) : Stream.of(path);
            return found.distinct().map(ScriptedDav::describeCollection);
        }
        if (query.contains("multiget")) {
            return all.filter(file -> query.contains(">" + file + "<")).map(this::deliver);
        }
        var token = TOKEN.matcher(query);
        Stream<String> listed = token.find() ? changes.stream().skip(Long.parseLong(token.group(1))) : all;
        return listed.filter(file -> file.startsWith(path)).map(this::describeFile);
    }

    private static String describeCollection(String path) {
        String name = path.replace("/", "");
        boolean isCollection = !name.isEmpty() && !name.startsWith(".well-known");
        String type = isCollection ? "<resourcetype><calendar/><addressbook/></resourcetype>" : "";
        return formatProperties(path, type + "<displayname>" + name + "</displayname>");
    }

    private String describeFile(String path) {
        String text = files.get(path);
        return text == null
                ? formatStatus(path, 404)
                : formatProperties(path, "<getetag>" + text.hashCode() + "</getetag>");
    }

    private String deliver(String path) {
        Integer status = refusals.get(path);
        String element = path.endsWith(".vcf") ? "address-data" : "calendar-data";
        return status == null
                ? formatProperties(path, "<%s>%s</%s>".formatted(element, files.get(path), element))
                : formatStatus(path, status);
    }

    private static String formatProperties(String path, String properties) {
        return "<response><href>%s</href><propstat><prop>%s</prop></propstat></response>".formatted(path, properties);
    }

    private static String formatStatus(String path, int status) {
        return "<response><href>%s</href><status>HTTP/1.1 %d No</status></response>".formatted(path, status);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
