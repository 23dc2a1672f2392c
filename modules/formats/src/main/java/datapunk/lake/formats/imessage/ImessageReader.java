package datapunk.lake.formats.imessage;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.WorkspaceException;
import datapunk.lake.formats.sqlite.ReadOnlyDatabase;
import datapunk.lake.formats.sqlite.SqliteCopy;
import datapunk.lake.formats.sqlite.SqliteHead;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.sql.SQLException;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads the database of Apple's Messages from a private copy. Its write-ahead log is a content of its own, which adds what
 * has changed, so that a log that has grown is read although its database is known.
 */
public final class ImessageReader implements FormatReader {
    private static final String LOG = "-wal";
    private static final String LOG_INDEX = "-shm";
    private static final Pattern NAME = Pattern.compile("(chat|sms)\\b.*\\.db(-wal|-shm)?");
    private static final String COPY_AGAIN = " Quit Messages, copy the files again and import the copies.";
    private static final int MAGIC_BYTES = 16;

    @Override
    public String format() {
        return "imessage";
    }

    /** Version 3 joins the services of a group and the filters of a sender. */
    @Override
    public int version() {
        return 3;
    }

    /** Earlier versions took the removal of a sticker for a message. */
    @Override
    public int oldestCorrectVersion() {
        return 3;
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "iMessage",
                "the folder `~/Library/Messages` of a Mac (`chat.db`), an unencrypted iPhone backup, or its `sms.db`",
                "iMessages, SMS and RCS, also those in a `-wal` file, with reactions, edits and unsent messages (groups,"
                        + " notices, attachments, logs, dates in seconds, encrypted backups and copies from two devices were"
                        + " not tested on a real file)",
                "read receipts, formatting, the text of link previews, and the content of apps such as polls and Apple"
                        + " Pay; databases from before iOS 6");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    /** The name decides only for files without a schema, and where the schema is far into the file. */
    @Override
    public int certainty(ContentHead head) {
        String name = head.name();
        if (IphoneBackup.isDatabase(name)
                || isLogIndex(name)
                || (isLog(name) && (SqliteHead.isLog(head) || head.size() == 0))) {
            return 95;
        }
        return SqliteHead.of(head)
                .filter(found -> (found.hasTable("handle") && found.hasTable("message"))
                        || found.hasTable("chat_handle_join")
                        || (!found.isComplete() && NAME.matcher(name).matches()))
                .map(_ -> 90)
                .orElse(0);
    }

    private static boolean isLog(String name) {
        return (name.endsWith(LOG) && NAME.matcher(name).matches()) || name.equals(IphoneBackup.LOG);
    }

    private static boolean isLogIndex(String name) {
        return name.endsWith(LOG_INDEX) && NAME.matcher(name).matches();
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        var in = new BufferedInputStream(content.bytes());
        in.mark(MAGIC_BYTES);
        ContentHead head = new ContentHead(in.readNBytes(MAGIC_BYTES)).named(content.name());
        in.reset();
        if (IphoneBackup.isEncrypted(head)) {
            throw new WorkspaceException(IphoneBackup.ENCRYPTED);
        }
        if (isLogIndex(content.name()) || (isLog(content.name()) && head.size() == 0)) {
            return;
        }
        try (var copy = new SqliteCopy(content.workspace().temporary())) {
            if (isLog(content.name())) {
                readLog(content.from(in), copy, sink);
            } else {
                readDatabase(content.from(in), copy, sink);
            }
        } catch (SQLException e) {
            sink.partial("This database is too damaged to be read." + COPY_AGAIN);
        } catch (WorkspaceException e) {
            throw e;
        } catch (IOException e) {
            throw new WorkspaceException("Cannot open a temporary copy of this database. " + e.getMessage(), e);
        }
    }

    private static void readDatabase(Content content, SqliteCopy copy, Sink sink) throws IOException, SQLException {
        copy.addDatabase(content.bytes(), content.size());
        try (ReadOnlyDatabase database = copy.open(false)) {
            write(content, new MessageTables(database), Optional.empty(), copy.isCut(), sink);
        }
        String log = content.name() + LOG;
        if (copy.usesLog()
                && !IphoneBackup.isDatabase(content.name())
                && !(isLog(log) && content.workspace().files().canOpen(log))) {
            sink.assumed("The latest messages may be in a -wal file beside this database. If there is one, import both"
                    + " files together under their original names.");
        }
    }

    /** A log without its database fails, because a file that counts as read would be skipped by the next import. */
    private static void readLog(Content content, SqliteCopy copy, Sink sink) throws IOException, SQLException {
        String name = content.name().substring(0, content.name().length() - LOG.length());
        Optional<InputStream> beside = content.workspace().files().open(name);
        if (beside.isEmpty()) {
            throw new WorkspaceException("This log has the latest messages and cannot be read without its database."
                    + " Import both files together, in one folder or in one zip, named chat.db and chat.db-wal.");
        }
        try (InputStream in = beside.get()) {
            copy.addDatabase(in, -1);
        }
        copy.addLog(content.bytes(), content.size());
        try (ReadOnlyDatabase before = copy.open(false);
                ReadOnlyDatabase database = copy.open(true)) {
            var tables = new MessageTables(database);
            write(content, tables, Optional.of(new MessageTables(before)), copy.isCut() || copy.isLogDamaged(), sink);
        }
    }

    private static void write(
            Content content, MessageTables tables, Optional<MessageTables> known, boolean isCut, Sink sink) {
        if (!tables.hasMessages()) {
            sink.partial("This database has no readable table of messages. It is damaged, older than iOS 6 or from"
                    + " another app.");
            return;
        }
        boolean isWhole = new MessageWriter(tables, content, sink).writeAll(known) && !isCut;
        // Among copies of the same age, a log wins against its database, a whole copy against a damaged one, and an
        // iPhone's against a Mac's.
        long latest =
                tables.getLatestChange() - (isWhole ? 0 : 4) - (content.name().startsWith("chat") ? 2 : 0);
        sink.noteExportTime(known.map(before -> Math.max(latest, before.getLatestChange() + 1))
                .orElse(latest));
        if (!isWhole) {
            sink.partial("This file is truncated or damaged. All readable messages were kept." + COPY_AGAIN);
        }
    }
}
