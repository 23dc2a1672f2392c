package datapunk.lake.backup.dump;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The lake's part of a dump's table of contents. A backup of the first format holds the whole database, with schemas
 * and extensions that the target may have already or may not allow.
 *
 * @param schema name of the schema with the lake's tables
 * @param entries lines of {@code pg_restore --list} for the objects in that schema
 * @param tables names of the tables among them
 * @param extensions names of all extensions in the dump
 */
public record DumpContents(String schema, List<String> entries, Set<String> tables, List<String> extensions) {
    private static final String ENTRY = "\\d+; \\d+ \\d+ ";
    private static final Pattern EXTENSION = Pattern.compile(ENTRY + "EXTENSION - (\\S+).*");

    /** The schema is the one that has these tables, which every version of the lake has. */
    private static final Pattern LAKE_TABLE = Pattern.compile(ENTRY + "TABLE (?!DATA )(.+?) (migration|block) .*");

    /** Where the minor version of the archive format is, after "PGDMP" and the major version. */
    private static final int MINOR_VERSION_AT = 6;

    /** Reads the output of {@code pg_restore --list}. */
    static DumpContents parse(List<String> lines) {
        String schema = schema(lines);
        Pattern inSchema = Pattern.compile(ENTRY + "([A-Z ]+) " + Pattern.quote(schema) + " (\\S+).*");
        List<String> entries = new ArrayList<>();
        Set<String> tables = new HashSet<>();
        List<String> extensions = new ArrayList<>();
        for (String line : lines) {
            Matcher object = inSchema.matcher(line);
            Matcher extension = EXTENSION.matcher(line);
            if (extension.matches()) {
                extensions.add(extension.group(1));
            } else if (object.matches()) {
                if (object.group(1).equals("TABLE")) {
                    tables.add(object.group(2));
                }
                // Data without a definition belongs to an extension.
                if (!object.group(1).equals("TABLE DATA") || tables.contains(object.group(2))) {
                    entries.add(line);
                }
            }
        }
        return new DumpContents(schema, entries, tables, extensions);
    }

    private static String schema(List<String> lines) {
        Set<String> seen = new HashSet<>();
        for (String line : lines) {
            Matcher table = LAKE_TABLE.matcher(line);
            if (table.matches() && !seen.add(table.group(1))) {
                return table.group(1);
            }
        }
        throw ClientPrograms.failure("This backup does not contain the tables of a lake.");
    }

    /** The oldest {@code pg_restore} that reads this dump, which a client newer than its server may have written. */
    public static int oldestClient(Path dump) throws IOException {
        try (InputStream in = Files.newInputStream(dump.resolve("toc.dat"))) {
            in.skipNBytes(MINOR_VERSION_AT);
            int minor = in.read();
            return minor >= 16 ? 17 : minor == 15 ? 16 : 0;
        }
    }
}
