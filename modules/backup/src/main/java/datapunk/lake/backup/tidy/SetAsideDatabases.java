package datapunk.lake.backup.tidy;

import datapunk.lake.backup.BackedUpLake;
import datapunk.lake.backup.DurableFiles;
import datapunk.lake.backup.files.ServedFiles;
import datapunk.lake.backup.write.Retention;
import datapunk.lake.objects.originals.OriginalStore;
import datapunk.lake.pg.Statements;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Objects;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Deletes the databases that a restore or an upgrade has set aside, and their keys, once they have had their time. */
public record SetAsideDatabases(BackedUpLake lake) {
    private static final Logger LOG = Logger.getLogger(SetAsideDatabases.class.getName());
    private static final Pattern NAME =
            Pattern.compile("(?:connections\\.key\\.)?before-(?:restore|upgrade)-(\\d{4}-\\d\\d-\\d\\d-\\d{6})(?:-2)*");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd-HHmmss");

    /** Deletes those in the data folder. */
    public void deleteExpiredFolders(Instant now) throws IOException {
        for (Path folder : List.of(BackedUpLake.servers(lake.data()), lake.data())) {
            for (File file : Objects.requireNonNullElse(folder.toFile().listFiles(), new File[0])) {
                if (isExpired(file.getName(), now)) {
                    delete(file.toPath());
                }
            }
        }
    }

    /**
     * Has the lake delete the uploads that only set-aside databases had, if these have all expired. Call it before they are
     * deleted. A shared store may serve other lakes, and keeps its files.
     */
    public void releaseUploads(Connection session, Instant now) throws SQLException, IOException {
        List<String> restores = Stream.of(Objects.requireNonNullElse(
                        BackedUpLake.servers(lake.data()).toFile().list(), new String[0]))
                .filter(name -> name.startsWith("before-restore-"))
                .toList();
        OriginalStore store = lake.stores().originals();
        if (!restores.isEmpty()
                && restores.stream().allMatch(name -> isExpired(name, now))
                && store.shared().isEmpty()) {
            new ServedFiles(session).releaseStrays(lake.folderId(), store.list().keySet());
        }
    }

    /** The data is renamed first, so that a kill leaves no half database that could be taken back. */
    private static void delete(Path copy) throws IOException {
        Path data = copy.resolve("data");
        if (Files.isDirectory(data, LinkOption.NOFOLLOW_LINKS) && !Files.isSymbolicLink(copy)) {
            DurableFiles.move(data, copy.resolve("expired"));
        }
        DurableFiles.delete(copy);
        LOG.info(() -> "event=safety-copy-expired name=" + copy.getFileName());
    }

    /** Drops those of a cluster, which are on the lake's own server. */
    public void dropExpiredDatabases(Connection session, Instant now) throws SQLException {
        var statements = Statements.inline(session);
        for (String name : statements.queryList(
                "select datname::text from pg_database where pg_has_role(datdba, 'usage') and datname <> current_database()",
                String.class)) {
            if (isExpired(name, now)) {
                statements.execute("drop database if exists \"" + name + "\"");
                LOG.info(() -> "event=safety-copy-expired name=" + name);
            }
        }
    }

    private static boolean isExpired(String name, Instant now) {
        Matcher parts = NAME.matcher(name);
        try {
            return parts.matches()
                    && LocalDateTime.parse(parts.group(1), TIME)
                            .atZone(ZoneId.systemDefault())
                            .toInstant()
                            .plus(Retention.SAFETY_COPIES)
                            .isBefore(now);
        } catch (DateTimeParseException _) {
            return false; // The lake has not chosen that name.
        }
    }
}
