package datapunk.lake.recovery.restore;

import datapunk.lake.recovery.archive.History;
import datapunk.lake.recovery.archive.Programs;
import datapunk.lake.servers.PostgresFolder;
import datapunk.lake.servers.ServerException;
import datapunk.lake.servers.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The WAL that a server still has, which includes what it has not archived. It is only read.
 *
 * @param checkpoint for the server in use, the position from which its WAL is complete up to the present
 */
public record LocalWal(Path folder, OptionalLong checkpoint) {

    /** That of a server that was set aside. */
    static LocalWal ofEarlier(PostgresFolder server) {
        return new LocalWal(server.data().resolve("pg_wal"), OptionalLong.empty());
    }

    /** That of the server in use. If its files are damaged or of another database, nothing is known to be complete. */
    static LocalWal ofCurrent(PostgresFolder server, History history) {
        Map<String, String> control = control(server);
        Path folder = ofEarlier(server).folder();
        String checkpoint = control.get("Latest checkpoint location");
        boolean intact = history.systemId().equals(control.get("Database system identifier"))
                && Files.isRegularFile(folder.resolve(control.getOrDefault("Latest checkpoint's REDO WAL file", "")));
        return intact && checkpoint != null
                ? new LocalWal(folder, OptionalLong.of(ReplayLog.position(checkpoint)))
                : ofEarlier(server);
    }

    private static Map<String, String> control(PostgresFolder server) {
        Shell.Result result;
        try {
            result = new Programs(List.of(), Map.of("LC_ALL", "C"), Optional.empty())
                    .run(List.of(
                            server.programs().resolve("pg_controldata").toString(),
                            server.data().toString()));
        } catch (IOException | ServerException | NumberFormatException _) {
            return Map.of();
        }
        var values = new HashMap<String, String>();
        if (result.ok() && !result.output().contains("CRC checksum does not match")) {
            result.output()
                    .lines()
                    .map(line -> line.split(":", 2))
                    .filter(parts -> parts.length == 2)
                    .forEach(parts -> values.put(parts[0], parts[1].strip()));
        }
        return Collections.unmodifiableMap(values);
    }

    /** Whether a replay that ran out of WAL at this position has every commit up to the present. */
    boolean isCompleteAt(long position) {
        return checkpoint.isPresent() && position >= checkpoint.getAsLong();
    }
}
