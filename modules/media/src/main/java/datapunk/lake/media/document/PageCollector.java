package datapunk.lake.media.document;

import datapunk.lake.bus.media.DocumentSummary.FileType;
import datapunk.lake.bus.media.DocumentSummary.TextState;
import datapunk.lake.formats.documents.PasswordTables;
import datapunk.lake.formats.documents.SecretFile;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects text up to a limit, and counts all of its pages. Gaps are shortened, so that a label stays close enough to
 * its value for masking.
 */
final class PageCollector {
    private final StringBuilder text = new StringBuilder();
    private final int limit;
    private int breaks;
    private int spaces;
    private int lines;
    private boolean isAfterReturn;
    private boolean truncated;
    private boolean lacksSecrets;

    PageCollector(int limit) {
        this.limit = limit;
    }

    /** Adds text in which a form feed ends a page. */
    PageCollector add(String more) {
        int at = 0;
        while (at < more.length()) {
            char first = more.charAt(at++);
            add(first);
            int from = at;
            int end = truncated || !isPlain(first) ? at : Math.min(more.length(), at + limit - text.length());
            while (at < end
                    && (isPlain(more.charAt(at))
                            || (more.charAt(at) == ' ' && at + 1 < end && isPlain(more.charAt(at + 1))))) {
                at++;
            }
            text.append(more, from, at);
        }
        return this;
    }

    /** Runs of such characters are copied as they are. */
    private static boolean isPlain(char c) {
        return c > ' ' && c <= '~';
    }

    private void add(char c) {
        boolean wasReturn = isAfterReturn;
        isAfterReturn = c == '\r';
        switch (c) {
            case '\r' -> lines++;
            case '\n' -> lines += wasReturn ? 0 : 1;
            case '\t' -> spaces += 2;
            case '\u00ad', '\ufeff' -> {}
            case '\f' -> {
                breaks++;
                append("", c);
            }
            default -> {
                if (Character.isSpaceChar(c) || Character.isISOControl(c)) {
                    spaces++;
                } else {
                    append(describeGap(), c);
                }
            }
        }
    }

    private String describeGap() {
        if (lines + spaces == 0 || text.isEmpty() || text.charAt(text.length() - 1) == '\f') {
            return "";
        }
        return lines > 0 ? "\n".repeat(Math.min(lines, 2)) : spaces > 1 ? "\t" : " ";
    }

    private void append(String gap, char c) {
        truncated |= text.length() >= limit && !Character.isLowSurrogate(c);
        if (!truncated) {
            text.append(gap).append(c);
        }
        spaces = 0;
        lines = 0;
    }

    /** Adds the cells of a table without their quotation marks. */
    PageCollector addCsv(String csv) {
        boolean isQuoted = false;
        for (int i = 0; i < csv.length(); i++) {
            char c = csv.charAt(i);
            isQuoted ^= c == '"';
            if (c != '"' || (isQuoted && csv.startsWith("\"", i - 1))) {
                add(c == ',' && !isQuoted ? '\t' : c);
            }
        }
        return this;
    }

    /** Whether it has reached its limit, and only counts further pages. */
    boolean isFull() {
        return truncated;
    }

    /** Notes whether the source had more text than was added. */
    PageCollector cutIf(boolean isCut) {
        truncated |= isCut;
        return this;
    }

    /** Notes whether secrets were left out of what was added. */
    void noteSecretsIf(boolean wereLeftOut) {
        lacksSecrets |= wereLeftOut;
    }

    /** Applies the current rules for lists of passwords to a stored text. */
    static Extraction filterStored(FileType type, Extraction stored) {
        List<String> kept = removeSecrets(type, stored.splitPages());
        if (kept.equals(stored.splitPages())) {
            return stored;
        }
        boolean hasText = !kept.stream().allMatch(String::isBlank);
        return stored.withPages(hasText ? stored.state() : TextState.SECRET, kept, hasText);
    }

    private static List<String> removeSecrets(FileType type, List<String> pages) {
        return pages.stream()
                .map(page -> isSecret(type, page) ? "" : PasswordTables.remove(page))
                .toList();
    }

    /** Leaves out the pages that hold keys, and the sheets and tables that list passwords. */
    Extraction finish(FileType type, @Nullable Instant created) {
        boolean hasPages = breaks > 0 && type != FileType.WORD && type != FileType.TEXT;
        String all = hasPages ? text.toString() : text.toString().replace('\f', '\n');
        List<String> pages = List.of((all.endsWith("\f") ? all.substring(0, all.length() - 1) : all).split("\f", -1));
        List<String> kept = removeSecrets(type, pages);
        boolean hasSecrets = lacksSecrets || !kept.equals(pages);
        boolean hasText = !kept.stream().allMatch(String::isBlank);
        TextState state = hasText ? TextState.READY : hasSecrets ? TextState.SECRET : TextState.EMPTY;
        return new Extraction(
                state,
                String.join("\f", kept).replace("\t", type == FileType.PDF ? " " : "  "),
                hasPages ? Math.max(breaks, pages.size()) : 0,
                truncated || (hasSecrets && hasText),
                created);
    }

    private static boolean isSecret(FileType type, String page) {
        return type == FileType.SPREADSHEET
                ? PasswordTables.isInSheet(page) || SecretFile.isSecret(page.getBytes(StandardCharsets.UTF_8))
                : SecretFile.hasKeys(page);
    }
}
