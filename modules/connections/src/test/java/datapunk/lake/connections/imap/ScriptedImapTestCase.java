package datapunk.lake.connections.imap;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.connections.ConnectionSettings;
import datapunk.lake.bus.connections.ConnectionSettings.Kind;
import datapunk.lake.connections.source.MemoryTarget;
import datapunk.lake.connections.source.RemoteAccount;
import datapunk.lake.testkit.ScriptedImap;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Syncs from a scripted server into memory. */
abstract class ScriptedImapTestCase {
    ScriptedImap server;
    MemoryTarget target;
    ImapSource source = new ImapSource();
    String password = "secret";
    List<String> chosen = List.of();
    Optional<LocalDate> since = Optional.empty();

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        server = new ScriptedImap();
        target = new MemoryTarget(folder);
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    RemoteAccount describe() {
        var settings = new ConnectionSettings(
                Kind.IMAP, "", server.url(), "ann", password, true, "", chosen, since, Optional.empty());
        return new RemoteAccount(settings, InetAddress::isLoopbackAddress);
    }

    void sync() throws IOException {
        source.sync(describe(), target);
    }

    Fault fail() {
        Fault fault = assertThrows(FaultException.class, this::sync).fault();
        assertFalse(fault.detail().contains(password));
        return fault;
    }

    void deliver(String folder, int emails) {
        for (int i = 0; i < emails; i++) {
            server.deliver(folder, folder + " " + i);
        }
    }

    /** Returns the value of a header of each imported email. */
    List<String> listImported(String header) {
        return target.imported.stream()
                .flatMap(String::lines)
                .filter(line -> line.startsWith(header + ": "))
                .map(line -> line.substring(header.length() + 2))
                .toList();
    }

    /** Returns the last counts, as in "INBOX 2/3 BEFORE_START 1". */
    String showCounts() {
        return target.counts.stream()
                .map(count -> count.folder() + " " + count.fetched() + "/" + count.total()
                        + count.leftOut().stream()
                                .map(some -> " " + some.reason() + " " + some.count())
                                .collect(Collectors.joining())
                        + (count.missing() > 0 ? " missing " + count.missing() : ""))
                .collect(Collectors.joining(", "));
    }

    /** Returns and forgets the commands so far that contain a text. */
    List<String> takeCommands(String part) {
        return server.takeCommands().stream()
                .filter(command -> command.contains(part))
                .toList();
    }
}
