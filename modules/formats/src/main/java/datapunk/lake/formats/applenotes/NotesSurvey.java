package datapunk.lake.formats.applenotes;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ExportFiles;
import datapunk.lake.formats.csv.CsvTable;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Joins the texts of a privacy export to the rows of its table, by title. It holds titles and file names, up to a limit. */
final class NotesSurvey implements ExportFiles.Survey {
    private static final int MAX_ENTRIES = 200_000;
    private static final Pattern INNER_ZIP = Pattern.compile("iCloud[^/]{0,40}Not[^/]{0,100}\\.zip$");
    private static final Pattern TABLE = Pattern.compile("(?:^|/)Notes Details[^/]{0,255}\\.csv$");
    /** The most that is unpacked of a zip within the download, as a guard against decompression bombs. */
    private static final long MAX_INNER_BYTES = 50L << 30;

    /** By simplified title and then by creation time, so that two exports in one import do not repeat a row. */
    private final Map<String, Map<Long, NoteDetails>> rows = new HashMap<>();

    private final Map<Long, Set<String>> titlesByTime = new HashMap<>();
    private final Map<String, Set<String>> textsByTitle = new HashMap<>();
    private final Map<String, Set<String>> filesByDirectory = new HashMap<>();
    private int entries;
    private long latestChange;
    private boolean hasTable;

    static NotesSurvey of(Content content) {
        return content.workspace().export().survey(NotesSurvey.class, NotesSurvey::new);
    }

    @Override
    public boolean select(String path) {
        if (path.contains("Notes/") && ++entries < MAX_ENTRIES) {
            String name = path.substring(path.lastIndexOf('/') + 1);
            Optional<NotePath> note = NotePath.parse(path);
            if (note.isEmpty() && !name.isEmpty() && !name.startsWith(".")) {
                filesByDirectory
                        .computeIfAbsent(getDirectory(path), _ -> new LinkedHashSet<>())
                        .add(name);
            }
            note.filter(text -> !text.isDeleted())
                    .ifPresent(text -> textsByTitle
                            .computeIfAbsent(NotePath.simplify(text.title()), _ -> new HashSet<>())
                            .add(text.folder() + "/" + name));
        }
        return TABLE.matcher(path).find() || INNER_ZIP.matcher(path).find();
    }

    @Override
    public void read(String path, InputStream bytes) throws IOException {
        if (path.endsWith(".csv")) {
            readTable(bytes);
            return;
        }
        var zip = new ZipInputStream(bytes);
        long left = MAX_INNER_BYTES;
        try {
            for (ZipEntry entry = zip.getNextEntry(); entry != null && left > 0; entry = zip.getNextEntry()) {
                if (select(entry.getName()) && entry.getName().endsWith(".csv")) {
                    readTable(zip);
                }
                left -= zip.skip(left);
            }
        } catch (IllegalArgumentException e) {
            throw new IOException("The name of an entry is not UTF-8.", e);
        }
    }

    private void readTable(InputStream bytes) throws IOException {
        CsvTable table = CsvTable.of(bytes);
        hasTable = true;
        table.nextAsColumns();
        while (table.next() && ++entries < MAX_ENTRIES) {
            NoteDetails.of(table).ifPresent(this::add);
        }
    }

    private void add(NoteDetails row) {
        String title = NotePath.simplify(row.title());
        latestChange = Math.max(latestChange, row.modified());
        titlesByTime.computeIfAbsent(row.created(), _ -> new HashSet<>()).add(title);
        rows.computeIfAbsent(title, _ -> new HashMap<>())
                .merge(row.created(), row, (one, other) -> other.modified() > one.modified() ? other : one);
    }

    boolean hasTable() {
        return hasTable;
    }

    long getLatestChange() {
        return latestChange;
    }

    /** Whether the export has the text of a note with this title. */
    boolean hasText(String title) {
        return textsByTitle.containsKey(NotePath.simplify(title));
    }

    /** Whether several notes were created in this second. */
    boolean isShared(long created) {
        return titlesByTime.getOrDefault(created, Set.of()).size() > 1;
    }

    /** Whether the table has this title, but only for deleted notes. */
    boolean isDeleted(String title) {
        Map<Long, NoteDetails> found = rows.get(NotePath.simplify(title));
        return found != null && found.values().stream().allMatch(NoteDetails::isDeleted);
    }

    /** Finds the row of a text that is deleted or not, unless several such rows or texts have its title. */
    Optional<NoteDetails> findRow(String title, boolean isDeleted) {
        String simple = NotePath.simplify(title);
        List<NoteDetails> found = rows.getOrDefault(simple, Map.of()).values().stream()
                .filter(row -> row.isDeleted() == isDeleted)
                .toList();
        return found.size() == 1
                        && (isDeleted
                                || textsByTitle.getOrDefault(simple, Set.of()).size() <= 1)
                ? Optional.of(found.getFirst())
                : Optional.empty();
    }

    /** Returns the names of the attachments beside a text. */
    Set<String> listFilesBeside(String path) {
        return filesByDirectory.getOrDefault(getDirectory(path), Set.of());
    }

    private static String getDirectory(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }
}
