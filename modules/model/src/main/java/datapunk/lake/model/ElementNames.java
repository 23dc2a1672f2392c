package datapunk.lake.model;

import java.util.List;
import java.util.Map;

/** Names in the counted elements of a file that the lake evaluates itself. The API does not list them as elements. */
public final class ElementNames {
    /** Followed by the name of an element: how many of them the export says that it has, in all its files. */
    public static final String DECLARED = "#declared:";
    /** The size of the files with structured data that became documents. */
    public static final String UNRECOGNISED_BYTES = "#unrecognised-bytes";
    /** Followed by a path: the size of one of these files. Only the largest are kept. */
    public static final String UNRECOGNISED_FILE = "#unrecognised:";
    /** How many of these files are named. */
    public static final int MAX_UNRECOGNISED_FILES = 5;

    /** Followed by the code of a kind: how many of these items belong to places instead of the kind's group. */
    public static final String PLACES = "#places:";

    /** How many fixes have the time, position and device of the one before. The lake shows them as one point. */
    public static final String REPEATED_FIXES = "#repeated-fixes";

    /** Followed by the code of a kind: how many of these items were read from emails, and go with them. */
    public static final String FROM_EMAILS = "#mail:";

    /** How many bank statements in other records an import without money has left out. */
    public static final String UNWANTED_STATEMENTS = "#unwanted-statements";

    /** Followed by a hash of its header: a table that was read as a bank statement. */
    public static final String STATEMENT_LAYOUT = "#layout:";
    /** Followed by the proposed columns, a line break and a path: a table that may be a bank statement. */
    public static final String POSSIBLE_STATEMENT = "#possible-statement:";

    private ElementNames() {}

    /** The names that start with {@link #UNRECOGNISED_FILE}, the largest file first. */
    public static List<String> sortUnrecognisedFiles(Map<String, Long> elements) {
        return elements.entrySet().stream()
                .filter(element -> element.getKey().startsWith(UNRECOGNISED_FILE))
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed().thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether this is one of these names. */
    public static boolean isReserved(String name) {
        return name.startsWith(PLACES)
                || name.equals(REPEATED_FIXES)
                || name.startsWith(FROM_EMAILS)
                || name.equals(UNWANTED_STATEMENTS)
                || name.startsWith(STATEMENT_LAYOUT)
                || name.startsWith(POSSIBLE_STATEMENT)
                || name.startsWith(DECLARED)
                || name.startsWith(UNRECOGNISED_FILE)
                || name.equals(UNRECOGNISED_BYTES);
    }
}
