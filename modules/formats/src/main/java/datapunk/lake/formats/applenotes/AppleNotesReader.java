package datapunk.lake.formats.applenotes;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.WorkspaceException;
import datapunk.lake.formats.imessage.IphoneBackup;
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
 * Reads the database of Apple Notes from a private copy. It is read with its write-ahead log if that is in reach, so that a
 * note that was deleted or locked a moment ago is not imported. The log is also a content of its own, which adds what has
 * changed, so that a log that has grown is read although its database is known.
 */
public final class AppleNotesReader implements FormatReader {
    private static final String LOG = "-wal";
    private static final String LOG_INDEX = "-shm";
    private static final Pattern NAME = Pattern.compile("NoteStore\\b.*\\.sqlite(-wal|-shm)?");
    private static final String IN_BACKUP = IphoneBackup.hash("AppDomainGroup-group.com.apple.notes-NoteStore.sqlite");
    private static final String COPY_AGAIN = " Quit Notes, copy the files again and import the copies.";
    private static final int MAGIC_BYTES = 16;

    @Override
    public String format() {
        return "apple-notes";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Apple Notes",
                "`NoteStore.sqlite` and its `-wal` file from `~/Library/Group Containers/group.com.apple.notes` on a"
                        + " Mac, or an unencrypted iPhone backup (not tested on a real one)",
                "notes with their folder, checklists, tables, tags, links and the names of attachments; the titles of"
                        + " locked notes",
                "the text of locked notes, formatting, drawings, and the notes of IMAP accounts");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public int version() {
        return 3;
    }

    /** The name decides only for files without a schema, and where the schema is cut off or far into the file. */
    @Override
    public int certainty(ContentHead head) {
        String name = head.name();
        boolean isNamed = NAME.matcher(name).matches();
        if (name.equals(IN_BACKUP)
                || (isNamed && name.endsWith(LOG_INDEX))
                || (isNamed && name.endsWith(LOG) && (SqliteHead.isLog(head) || head.size() == 0))) {
            return 95;
        }
        return SqliteHead.of(head)
                .filter(found -> found.hasTable("ZICNOTEDATA")
                        || found.hasTable("ZICCLOUDSYNCINGOBJECT")
                        || (isNamed && !found.isComplete()))
                .map(_ -> 90)
                .orElse(0);
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        var in = new BufferedInputStream(content.bytes());
        in.mark(MAGIC_BYTES);
        var head = new ContentHead(in.readNBytes(MAGIC_BYTES));
        in.reset();
        String name = content.name();
        if (name.equals(IN_BACKUP) && IphoneBackup.isCipherText(head)) {
            throw new WorkspaceException(IphoneBackup.ENCRYPTED);
        }
        if (name.endsWith(LOG_INDEX) || (name.endsWith(LOG) && head.size() == 0)) {
            return;
        }
        try (var copy = new SqliteCopy(content.workspace().temporary())) {
            if (name.endsWith(LOG)) {
                readLog(content.from(in), copy, sink);
            } else {
                readDatabase(content.from(in), copy, sink);
            }
        } catch (SQLException e) {
            sink.partial("This database is truncated or too damaged to be read." + COPY_AGAIN);
        } catch (WorkspaceException e) {
            throw e;
        } catch (IOException e) {
            throw new WorkspaceException("Cannot open a temporary copy of this database. " + e.getMessage(), e);
        }
    }

    private static void readDatabase(Content content, SqliteCopy copy, Sink sink) throws IOException, SQLException {
        copy.addDatabase(content.bytes(), content.size());
        boolean hasLog;
        try (InputStream log =
                content.workspace().files().open(content.name() + LOG).orElse(null)) {
            hasLog = log != null;
            if (log != null) {
                copy.addLog(log, -1);
            }
        }
        try (ReadOnlyDatabase database = copy.open(hasLog)) {
            write(new NoteStore(database), Optional.empty(), copy.isCut(), sink);
        }
        if (copy.usesLog() && !hasLog && !content.name().equals(IN_BACKUP)) {
            sink.assumed("The latest notes may be in a -wal file beside this database. If there is one, import both"
                    + " files together under their original names.");
        }
    }

    /** A log without its database fails, because a file that counts as read would be skipped by the next import. */
    private static void readLog(Content content, SqliteCopy copy, Sink sink) throws IOException, SQLException {
        String name = content.name().substring(0, content.name().length() - LOG.length());
        try (InputStream in = content.workspace().files().open(name).orElse(null)) {
            if (in == null) {
                throw new WorkspaceException("This log has the latest notes and cannot be read without its database."
                        + " Import NoteStore.sqlite and NoteStore.sqlite-wal together, in one folder or in one zip.");
            }
            copy.addDatabase(in, -1);
        }
        copy.addLog(content.bytes(), content.size());
        try (ReadOnlyDatabase before = copy.open(false);
                ReadOnlyDatabase after = copy.open(true)) {
            var store = new NoteStore(after);
            write(store, Optional.of(new NoteStore(before)), copy.isCut() || copy.isLogDamaged(), sink);
        }
    }

    private static void write(NoteStore store, Optional<NoteStore> known, boolean isCut, Sink sink)
            throws SQLException {
        if (!store.hasNotes()) {
            throw new SQLException("The tables of notes are missing.");
        }
        var writer = new NoteWriter(store, sink);
        boolean isWhole = writer.writeAll(known) && !isCut;
        // Among copies of the same age, a log wins against its database, and a whole copy against a damaged one.
        sink.noteExportTime(writer.getLatestChange() + (known.isPresent() ? 1 : 0) - (isWhole ? 0 : 2));
        if (!isWhole) {
            sink.partial("This file is truncated or damaged. All readable notes were kept." + COPY_AGAIN);
        }
    }
}
