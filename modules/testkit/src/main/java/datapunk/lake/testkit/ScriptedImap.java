package datapunk.lake.testkit;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A small IMAP server on loopback, without TLS, that a test gives the quirks of a provider. It accepts every sign-in,
 * and answers from its folders unless a rule of the test applies. Its emails are ASCII. Thread-safe.
 */
public final class ScriptedImap implements AutoCloseable {
    private static final String RECEIVED = " 6-May-2024 09:08:09 +0200";
    private static final Pattern PIECE = Pattern.compile("BODY\\.PEEK\\[]<(\\d+)\\.(\\d+)>");

    private record Email(String text, String received) {}

    private record Folder(String attributes, NavigableMap<Long, Email> emails) {}

    private record Rule(Predicate<String> command, String response) {}

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"));
    private final Map<String, Folder> folders = new LinkedHashMap<>();
    private final List<Rule> rules = new CopyOnWriteArrayList<>();
    private final List<String> commands = new CopyOnWriteArrayList<>();
    private volatile String greeting = "* OK Ready";
    private String capabilities = "IMAP4rev1";
    private int searchLimit = Integer.MAX_VALUE;
    private long lastUid;

    /** Starts a server with an empty INBOX. */
    public ScriptedImap() throws IOException {
        addFolder("INBOX", "");
        Thread.startVirtualThread(this::acceptClients);
    }

    /** Returns its address. */
    public String url() {
        return "imap://127.0.0.1:" + listener.getLocalPort();
    }

    /** Replaces the first line of each connection. */
    public void greet(String line) {
        greeting = line;
    }

    /** Announces further capabilities. */
    public synchronized void offer(String words) {
        capabilities += " " + words;
    }

    /** Makes every search return only so many of its highest UIDs. */
    public synchronized void limitSearches(int emails) {
        searchLimit = emails;
    }

    /** Adds a folder, whose name is in modified UTF-7. */
    public synchronized void addFolder(String name, String attributes) {
        folders.put(name, new Folder(attributes, new TreeMap<>()));
    }

    /** Adds an email with a subject, and returns its UID. */
    public long deliver(String folder, String subject) {
        return deliver(folder, compose(subject), RECEIVED);
    }

    /** Adds an email with its INTERNALDATE, and returns its UID. The UIDs of all folders are counted together. */
    public synchronized long deliver(String folder, String text, String received) {
        put(folder, ++lastUid, text, received);
        return lastUid;
    }

    /** Adds an email with a UID of the caller's choice. */
    public synchronized void put(String folder, long uid, String text, String received) {
        findEmails(folder).put(uid, new Email(text, received));
    }

    /** Returns the text of an email with a subject. */
    public static String compose(String subject) {
        return "From: ann@example.org\r\nSubject: " + subject + "\r\n\r\nHello\r\n";
    }

    /** Deletes an email. */
    public synchronized void expunge(String folder, long uid) {
        findEmails(folder).remove(uid);
    }

    /** Answers the commands that contain a text. */
    public void answer(String part, String response) {
        answer(command -> command.contains(part), response);
    }

    /**
     * Answers the commands that pass a test, before any earlier rule. The result is OK unless a line starts with TAG,
     * which stands for the command's tag. A response with BYE closes the connection.
     */
    public void answer(Predicate<String> command, String response) {
        rules.addFirst(new Rule(command, response.replace("\n", "\r\n")));
    }

    /** Forgets the rules. */
    public void behave() {
        rules.clear();
    }

    /** Returns and forgets the commands so far, without their tags. Each new connection is listed as CONNECT. */
    public List<String> takeCommands() {
        List<String> taken = List.copyOf(commands);
        commands.subList(0, taken.size()).clear();
        return taken;
    }

    private NavigableMap<Long, Email> findEmails(String folder) {
        return folders.getOrDefault(folder, new Folder("", new TreeMap<>())).emails();
    }

    private void acceptClients() {
        try {
            while (!listener.isClosed()) {
                Socket client = listener.accept();
                commands.add("CONNECT");
                Thread.startVirtualThread(() -> serve(client));
            }
        } catch (IOException _) {
            // The test has closed the server.
        }
    }

    private void serve(Socket client) {
        try (client) {
            client.setTcpNoDelay(true);
            var in = new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
            client.getOutputStream().write((greeting + "\r\n").getBytes(StandardCharsets.UTF_8));
            String open = "";
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                String[] words = line.split(" ", 2);
                commands.add(words[1]);
                open = words[1].startsWith("EXAMINE ") ? words[1].substring(8).replace("\"", "") : open;
                String response = respond(words[1], open);
                boolean isLast = response.contains("* BYE");
                String complete = isLast || response.contains("TAG ") ? response : response + "TAG OK Done\r\n";
                client.getOutputStream()
                        .write(complete.replace("TAG ", words[0] + " ").getBytes(StandardCharsets.UTF_8));
                if (isLast) {
                    return;
                }
            }
        } catch (IOException _) {
            // The client has gone.
        }
    }

    private synchronized String respond(String command, String open) {
        for (Rule rule : rules) {
            if (rule.command().test(command)) {
                return rule.response();
            }
        }
        NavigableMap<Long, Email> emails = findEmails(open);
        String[] words = command.split(" ", 4);
        return switch (words[0].equals("UID") ? "UID " + words[1] : words[0]) {
            case "CAPABILITY" -> "* CAPABILITY " + capabilities + "\r\n";
            case "LIST" ->
                folders.entrySet().stream()
                        .map(one -> "* LIST (" + one.getValue().attributes() + ") \"/\" \"" + one.getKey() + "\"\r\n")
                        .collect(Collectors.joining());
            case "EXAMINE" -> "* " + emails.size() + " EXISTS\r\n* OK [UIDVALIDITY 11] Valid\r\n";
            case "UID SEARCH" -> search(select(emails, words[3].substring(0, (words[3] + " ").indexOf(' '))));
            case "UID FETCH" -> fetch(select(emails, words[2]), words[3]);
            case "FETCH" -> listByPosition(emails, words[1].split(":", 2));
            default -> "";
        };
    }

    private static NavigableMap<Long, Email> select(NavigableMap<Long, Email> emails, String set) {
        NavigableMap<Long, Email> selected = new TreeMap<>();
        for (String range : set.split(",", -1)) {
            List<Long> ends = Stream.of(range.split(":", 2))
                    .map(end -> end.equals("*") ? Long.MAX_VALUE : Long.parseLong(end))
                    .toList();
            selected.putAll(emails.subMap(ends.getFirst(), true, ends.getLast(), true));
        }
        return selected;
    }

    private String search(NavigableMap<Long, Email> matches) {
        return matches.descendingKeySet().stream()
                .limit(searchLimit)
                .sorted()
                .map(uid -> " " + uid)
                .collect(Collectors.joining("", "* SEARCH", "\r\n"));
    }

    private static String listByPosition(NavigableMap<Long, Email> emails, String[] ends) {
        List<Long> uids = new ArrayList<>(emails.keySet());
        var lines = new StringBuilder();
        for (int at = Integer.parseInt(ends[0]); at <= Math.min(uids.size(), Integer.parseInt(ends[1])); at++) {
            lines.append("* %d FETCH (UID %d)\r\n".formatted(at, uids.get(at - 1)));
        }
        return lines.toString();
    }

    /** Every response has the position 1, which a client that goes by UIDs does not read. */
    private static String fetch(NavigableMap<Long, Email> emails, String items) {
        var lines = new StringBuilder();
        Matcher piece = PIECE.matcher(items);
        boolean hasPiece = piece.find();
        emails.forEach((uid, email) -> {
            String text = email.text();
            lines.append("* 1 FETCH (UID " + uid)
                    .append(items.contains("RFC822.SIZE") ? " RFC822.SIZE " + text.length() : "")
                    .append(items.contains("INTERNALDATE") ? " INTERNALDATE \"" + email.received() + "\"" : "");
            if (hasPiece) {
                int from = Math.min(text.length(), Integer.parseInt(piece.group(1)));
                int to = Math.min(text.length(), from + Integer.parseInt(piece.group(2)));
                lines.append(" BODY[]<" + from + "> " + quote(text.substring(from, to)));
            } else if (items.contains("[HEADER")) {
                lines.append(" BODY[HEADER] " + quote(text.substring(0, text.indexOf("\r\n\r\n"))));
            }
            lines.append(")\r\n");
        });
        return lines.toString();
    }

    private static String quote(String text) {
        return "{" + text.length() + "}\r\n" + text;
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
