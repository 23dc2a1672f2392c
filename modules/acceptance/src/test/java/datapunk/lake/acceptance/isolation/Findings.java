package datapunk.lake.acceptance.isolation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.github.luben.zstd.ZstdInputStream;
import datapunk.lake.acceptance.support.ChangingFolder;
import datapunk.lake.backup.key.Protection;
import datapunk.lake.testkit.TestDatabase;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** The markers of {@link MarkedFiles} that responses, tables and files contain, also in archives and as hexadecimal bytes. */
final class Findings {
    private static final String HEX_STEM =
            HexFormat.of().formatHex(MarkedFiles.STEM.substring(1).getBytes(ISO_8859_1));
    private static final Pattern MARKER = Pattern.compile(MarkedFiles.STEM + "[a-z]*|" + HEX_STEM);
    private static final String ZSTANDARD = "(\u00b5/\u00fd";

    private final Map<String, Set<String>> byPlace = new TreeMap<>();

    /** The markers in each place that has any. */
    Map<String, Set<String>> getByPlace() {
        return byPlace;
    }

    /** The markers in some places. */
    Set<String> listMarkers(Predicate<String> isPlace) {
        return byPlace.entrySet().stream()
                .filter(found -> isPlace.test(found.getKey()))
                .flatMap(found -> found.getValue().stream())
                .collect(Collectors.toSet());
    }

    void add(String place, String marker) {
        byPlace.computeIfAbsent(place, _ -> new TreeSet<>()).add(marker);
    }

    void search(String place, String text) {
        MARKER.matcher(text.toLowerCase(Locale.ROOT))
                .results()
                .map(MatchResult::group)
                .forEach(marker -> add(place, marker));
    }

    void search(String place, byte[] bytes) {
        String text = new String(bytes, ISO_8859_1);
        search(place, text);
        try {
            if (text.startsWith("PK\3\4")) {
                var zip = new ZipInputStream(new ByteArrayInputStream(bytes));
                for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                    search(place, zip.readAllBytes());
                }
            } else if (text.startsWith("\u001f\u008b")) {
                search(place, new GZIPInputStream(new ByteArrayInputStream(bytes)).readAllBytes());
            } else if (text.startsWith("PAR1")) {
                for (int at = text.indexOf(ZSTANDARD); at >= 0; at = text.indexOf(ZSTANDARD, at + 1)) {
                    search(place, readPage(bytes, at));
                }
            }
        } catch (IOException e) {
            add(place, "cannot be unpacked: " + e);
        }
    }

    private static byte[] readPage(byte[] parquet, int start) {
        var page = new ByteArrayOutputStream();
        try (var in = new ZstdInputStream(new ByteArrayInputStream(parquet, start, parquet.length - start))) {
            for (int next = in.read(); next >= 0; next = in.read()) {
                page.write(next);
            }
            return page.toByteArray();
        } catch (IOException _) { // at the header of the next page
            return page.toByteArray();
        }
    }

    /** Searches every table that the catalogue lists. */
    void searchTables(TestDatabase database) {
        String tables = database.queryText("""
                select string_agg(format('select %%L || string_agg(r::text, '''') from %%I r where r::text ~* ''%s|%s''',
                                         relname || ' ', relname), ' union all ')
                from pg_class where relkind in ('r', 'm') and relnamespace = current_schema()::regnamespace
                  and relname <> 'spatial_ref_sys'
                """.formatted(MarkedFiles.STEM, HEX_STEM));
        database.queryText("select coalesce(string_agg(translate(rows, E'\\r\\n', '  '), chr(10)), '') from (" + tables
                        + ") t(rows)")
                .lines()
                .forEach(rows -> search("table " + rows.substring(0, rows.indexOf(' ')), rows));
    }

    /** Searches the names and contents of all files. Empty ones are not opened, because that would release a lock on them. */
    void searchFolder(String name, Path folder, Protection protection) {
        byPlace.putAll(ChangingFolder.inspect(folder, paths -> {
            var found = new Findings();
            for (Path file : paths) {
                String place = name + " " + folder.relativize(file);
                found.search(place, place);
                if (Files.isRegularFile(file) && Files.size(file) > 0) {
                    try (InputStream in =
                            (place.endsWith(".gpg") ? protection : Protection.NONE).open(Files.newInputStream(file))) {
                        found.search(place, in.readAllBytes());
                    }
                }
            }
            return found.byPlace;
        }));
    }
}
