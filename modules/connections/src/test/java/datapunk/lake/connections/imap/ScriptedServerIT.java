package datapunk.lake.connections.imap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.connections.ConnectionSettings;
import datapunk.lake.bus.connections.ConnectionSettings.Kind;
import datapunk.lake.connections.source.RemoteAccount;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What Dovecot cannot show: Gmail's extensions as Google documents them, and servers that misbehave. */
class ScriptedServerIT {
    @TempDir
    Path folder;

    private final List<String> commands = new CopyOnWriteArrayList<>();

    /** The response to each command that contains a text. Unless it has a line with TAG, the result is OK. */
    private final Map<String, String> script = new HashMap<>(
            Map.of(
                    "CAPABILITY", "* CAPABILITY IMAP4rev1 X-GM-EXT-1\n",
                    "LIST",
                            "* LIST () \"/\" INBOX\n* LIST (\\Noselect) \"/\" \"[Gmail]\"\n* LIST (\\All) \"/\" \"[Gmail]/All Mail\"\n",
                    "EXAMINE", "* 1 EXISTS\n* OK [UIDVALIDITY 11] Valid.\n",
                    "SEARCH", "* SEARCH 4000000000\n",
                    "SIZE", "* 1 FETCH (UID 4000000000 RFC822.SIZE 5)\n",
                    "PEEK",
                            "* 1 FETCH (X-GM-LABELS (\\Inbox \"\\\\Sent\" \"Muy Importante\") UID 4000000000 INTERNALDATE \" 6-May-2024 09:08:09 +0200\" BODY[]<0> {14}\nSubject: a\n\n)\n"));

    private List<String> sync() throws IOException {
        try (var listener = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"))) {
            Thread.startVirtualThread(() -> serve(listener));
            var settings = new ConnectionSettings(
                    Kind.IMAP,
                    "",
                    "imap://127.0.0.1:" + listener.getLocalPort(),
                    "ann",
                    "secret",
                    true,
                    "",
                    List.of(),
                    Optional.empty());
            var target = new RecordingTarget(folder);
            new ImapSource().sync(new RemoteAccount(settings, InetAddress::isLoopbackAddress), target);
            return target.imported();
        }
    }

    private void serve(ServerSocket listener) {
        try (Socket socket = listener.accept()) {
            var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            socket.getOutputStream().write("* OK Ready\r\n".getBytes(StandardCharsets.UTF_8));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                String[] words = line.split(" ", 2);
                commands.add(words[1]);
                String response = script.keySet().stream()
                        .filter(words[1]::contains)
                        .map(script::get)
                        .findFirst()
                        .orElse("");
                socket.getOutputStream()
                        .write((response.contains("TAG") ? response : response + "TAG OK Done\n")
                                .replace("TAG", words[0])
                                .replace("\n", "\r\n")
                                .getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException _) {
            commands.add("closed");
        }
    }

    private String failWith(String command, String response) {
        String usual = script.getOrDefault(command, "");
        script.put(command, response);
        Fault fault = assertThrows(FaultException.class, this::sync).fault();
        script.put(command, usual);
        assertFalse(fault.detail().contains("secret"));
        return fault.code();
    }

    @Test
    void gmailIsReadOnceWithAllLabels() throws IOException {
        assertEquals(
                List.of(
                        "From imap Mon May 06 07:08:09 +0000 2024\r\nX-Gmail-Labels: Inbox,Sent,Muy Importante\r\nSubject: a\r\n\r\n\r\n"),
                sync());
        assertEquals(
                List.of(
                        "CAPABILITY",
                        "LOGIN ann secret",
                        "CAPABILITY",
                        "LIST \"\" \"*\"",
                        "EXAMINE \"[Gmail]/All Mail\"",
                        "UID SEARCH UID 1:*",
                        "UID FETCH 4000000000 (UID RFC822.SIZE)",
                        "UID FETCH 4000000000 (UID INTERNALDATE X-GM-LABELS BODY.PEEK[]<0.1048576>)",
                        "LOGOUT"),
                commands);
    }

    @Test
    void aBusyServerIsNotAWrongPassword() {
        assertEquals("sign-in-refused", failWith("LOGIN", "TAG BAD LOGIN ann secret\n"));
        assertEquals("server-failed", failWith("LOGIN", "TAG NO [UNAVAILABLE] Later\n"));
    }

    @Test
    void oversizedAndMissingResponsesAreReported() {
        assertEquals("server-failed", failWith("PEEK", "* 1 FETCH (BODY[] {2000000000}\n"));
        assertEquals("server-failed", failWith("LIST", "* OK More\n".repeat(40_000)));
        assertEquals("server-failed", failWith("PEEK", ""));
        assertEquals("server-failed", failWith("PEEK", "* 1 FETCH (X-GM-LABELS (%))\n"));
        assertEquals("server-failed", failWith("PEEK", "* 1 FETCH (BODY[] {-14} )\n"));
        assertEquals("server-failed", failWith("EXAMINE", "TAG NO Locked\n"));
    }
}
