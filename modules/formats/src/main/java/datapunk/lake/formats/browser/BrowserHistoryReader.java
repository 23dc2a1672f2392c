package datapunk.lake.formats.browser;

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
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the history databases of browsers from a private copy. A write-ahead log is a content of its own, which adds the
 * visits that its database lacks. It is therefore read again when it has grown while the database stayed the same.
 */
public final class BrowserHistoryReader implements FormatReader {
    private static final String LOG = "-wal";
    private static final Set<String> NAMES = Set.of("History", "places.sqlite", "History.db");
    private static final String COPY_AGAIN = " Quit the browser, copy the file again and import the copy.";

    @Override
    public String format() {
        return "browser-history";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Browser history databases",
                "the browser's profile folder: `History` (Chrome, Edge, Brave, Vivaldi, Opera), `places.sqlite`"
                        + " (Firefox) or `History.db` (Safari)",
                "all page visits, also those in a `-wal` file in the same folder or zip (Edge and Opera were not tested on a real file)",
                "bookmarks, downloads, search terms, page descriptions and counters");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    /** Version 2 keeps which pages Firefox hides. */
    @Override
    public int version() {
        return 2;
    }

    /** The name decides only for a log, which has no schema, and where the schema is far into the file. */
    @Override
    public int certainty(ContentHead head) {
        if (SqliteHead.isLog(head)) {
            return isKnownLog(head.name()) ? 90 : 0;
        }
        return SqliteHead.of(head)
                .filter(found -> Arrays.stream(Browser.values()).anyMatch(browser -> browser.isIn(found))
                        || (!found.isComplete() && NAMES.contains(head.name())))
                .map(_ -> 90)
                .orElse(0);
    }

    private static boolean isKnownLog(String name) {
        return NAMES.stream().anyMatch(database -> name.equals(database + LOG));
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        var in = new BufferedInputStream(content.bytes());
        in.mark(Integer.BYTES);
        boolean isLog = SqliteHead.isLog(new ContentHead(in.readNBytes(Integer.BYTES))) && isKnownLog(content.name());
        in.reset();
        try (var copy = new SqliteCopy(content.workspace().temporary())) {
            if (isLog) {
                readLog(content, in, copy, sink);
            } else {
                copy.addDatabase(in, content.size());
                try (ReadOnlyDatabase database = copy.open(false)) {
                    readVisits(copy, database, Optional.empty(), sink);
                }
                reportLog(content, copy, sink);
            }
        } catch (SQLException e) {
            sink.partial("This database is too damaged to be read." + COPY_AGAIN);
        } catch (IOException e) {
            throw new WorkspaceException("Cannot open a temporary copy of this database. " + e.getMessage(), e);
        }
    }

    private static void readLog(Content content, InputStream log, SqliteCopy copy, Sink sink)
            throws IOException, SQLException {
        String name = content.name().substring(0, content.name().length() - LOG.length());
        Optional<InputStream> beside = content.workspace().files().open(name);
        if (beside.isEmpty()) {
            sink.partial("This log has the latest visits of " + name + " and cannot be read by itself. Import both"
                    + " files in one zip, or quit the browser and copy " + name + " again.");
            return;
        }
        try (InputStream in = beside.get()) {
            copy.addDatabase(in, -1);
        }
        copy.addLog(log, content.size());
        try (ReadOnlyDatabase before = copy.open(false);
                ReadOnlyDatabase database = copy.open(true)) {
            readVisits(copy, database, Optional.of(before), sink);
        }
    }

    private static void readVisits(
            SqliteCopy copy, ReadOnlyDatabase database, Optional<ReadOnlyDatabase> known, Sink sink)
            throws SQLException {
        Optional<Browser> browser = Browser.of(database);
        boolean isWhole = browser.isPresent() && new Visits(browser.get(), sink).read(database, known);
        if (copy.isCut()) {
            sink.partial("This database is truncated or damaged. All readable visits were kept." + COPY_AGAIN);
        } else if (browser.isEmpty()) {
            sink.partial("This database has no readable table of visits from Chrome, Firefox or Safari.");
        } else if (!isWhole) {
            sink.partial(
                    "Parts of this database are damaged or too large. All readable visits were kept." + COPY_AGAIN);
        }
    }

    /** Warns unless the log is part of the import, where it is either read or reported. */
    private static void reportLog(Content content, SqliteCopy copy, Sink sink) throws IOException {
        String log = content.name() + LOG;
        if (copy.usesLog() && (!isKnownLog(log) || !content.workspace().files().canOpen(log))) {
            sink.assumed("If the browser was running when this file was copied, its latest visits are in a -wal file."
                    + " Import both files in one zip under their original names, or quit the browser and copy the"
                    + " file again.");
        }
    }
}
