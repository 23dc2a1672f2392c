package datapunk.lake.formats.bank;

import datapunk.lake.formats.Sink;
import datapunk.lake.formats.text.TextDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jsoup.parser.Parser;
import org.jspecify.annotations.Nullable;

/**
 * Finds the entries of an OFX file. Banks mix SGML and XML, so a value ends at the next tag, and only the end tags of
 * entries count.
 */
final class OfxEntries {
    private static final Set<String> ENTRIES = Set.of("STMTTRN", "STMTTRNP");
    private static final Set<String> LISTS =
            Set.of("BANKTRANLIST", "BANKTRANLISTP", "INVTRANLIST", "STMTRS", "CCSTMTRS", "OFX");
    private static final Set<String> STATEMENTS = Set.of("STMTRS", "CCSTMTRS", "INVSTMTRS");
    private static final Set<String> OF_STATEMENT = Set.of("CURDEF", "BANKID", "ACCTID", "CCACCTFROM");
    private static final int MAX_FIELDS = 200;
    private static final String CDATA = "![CDATA[";

    private final StatementText text;
    private final TextDecoder decoder;
    private final Sink sink;
    private final Consumer<OfxEntry> entries;
    private final Map<String, String> statement = new HashMap<>();
    private @Nullable OfxEntry entry;
    private boolean isTooLong;
    private boolean hasEnded;

    /** The values of one entry and of its statement, by their tags. A tag without a value has an empty one. */
    record OfxEntry(long position, boolean isPending, Map<String, String> fields, Map<String, String> statement) {
        String get(String tag) {
            return fields.getOrDefault(tag, "");
        }

        String describe() {
            return StatementText.shorten(fields.entrySet().stream()
                    .map(field -> "<" + field.getKey() + ">" + field.getValue())
                    .collect(Collectors.joining()));
        }
    }

    OfxEntries(InputStream bytes, TextDecoder decoder, Sink sink, Consumer<OfxEntry> entries) throws IOException {
        this.text = new StatementText(bytes);
        this.decoder = decoder;
        this.sink = sink;
        this.entries = entries;
    }

    void readAll() throws IOException {
        String tag = "";
        long position = 0;
        var value = new StringBuilder();
        for (int c = text.read(); c >= 0; c = text.read()) {
            if (c != '<' || !beginsMarkup(text.peek())) {
                append(value, c);
                continue;
            }
            long start = text.position() - 1;
            String markup = readMarkup();
            if (markup.startsWith(CDATA)) {
                // Entities are decoded later, and a section has none.
                String section =
                        markup.substring(CDATA.length()).replaceFirst("]]$", "").replace("&", "&amp;");
                section.chars().forEach(one -> append(value, one));
            } else if (!markup.startsWith("!") && !markup.startsWith("?")) {
                accept(tag, value.toString(), position);
                tag = findName(markup);
                position = start;
                value.setLength(0);
            }
        }
        accept(tag, value.toString(), position);
        if (entry != null) {
            sink.reject("cut-off", "", entry.position(), entry.describe());
        }
        if (!hasEnded) {
            sink.partial("The file is truncated at byte " + text.position()
                    + ". The entries before it were kept. Export it again to get the rest.");
        }
    }

    private static boolean beginsMarkup(int c) {
        return Character.isLetter(c) || c == '/' || c == '!' || c == '?';
    }

    /** Returns the name of a tag, with the slash of an end tag. */
    private static String findName(String markup) {
        int end = Math.min(1, markup.length());
        while (end < markup.length() && markup.charAt(end) > ' ' && markup.charAt(end) != '/') {
            end++;
        }
        return markup.substring(0, end).toUpperCase(Locale.ROOT);
    }

    /** Reads a tag, comment or section, without its angle brackets. */
    private String readMarkup() throws IOException {
        var markup = new StringBuilder();
        for (int c = text.read(); c >= 0 && markup.length() <= StatementText.MAX_LENGTH; c = text.read()) {
            if (c == '>' && !isOpen(markup, CDATA, "]]") && !isOpen(markup, "!--", "--")) {
                break;
            }
            append(markup, c);
        }
        return markup.toString();
    }

    private static boolean isOpen(StringBuilder markup, String start, String end) {
        return markup.lastIndexOf(start, 0) == 0 && markup.indexOf(end, markup.length() - end.length()) < 0;
    }

    private void append(StringBuilder to, int c) {
        isTooLong |= to.length() >= StatementText.MAX_LENGTH;
        if (to.length() <= StatementText.MAX_LENGTH) {
            to.append((char) c);
        }
    }

    private void accept(String tag, String raw, long position) {
        boolean isEnd = tag.startsWith("/");
        String name = isEnd ? tag.substring(1) : tag;
        hasEnded = name.equals("OFX") ? isEnd : hasEnded;
        if (ENTRIES.contains(name) || LISTS.contains(name)) {
            finishEntry();
        }
        if (isEnd) {
            return;
        }
        if (ENTRIES.contains(name)) {
            entry = new OfxEntry(position, name.equals("STMTTRNP"), new LinkedHashMap<>(), statement);
            isTooLong = statement.values().stream().anyMatch(value -> value.length() > StatementText.MAX_NAME);
        } else if (entry != null) {
            isTooLong |= entry.fields().size() >= MAX_FIELDS;
            if (!isTooLong) {
                entry.fields().merge(name, decode(raw), (first, second) -> first.isEmpty() ? second : first);
            }
        } else if (STATEMENTS.contains(name)) {
            statement.clear();
        } else if (OF_STATEMENT.contains(name)) {
            statement.put(name, decode(raw));
        } else if (name.equals("INVTRAN")) {
            sink.count("trades");
            sink.assumed("Trades of securities are not imported.");
        }
    }

    private void finishEntry() {
        if (entry != null && isTooLong) {
            sink.reject("value-too-long", "", entry.position(), entry.describe());
        } else if (entry != null) {
            entries.accept(entry);
        }
        entry = null;
    }

    private String decode(String raw) {
        String value = decoder.decodeLatin1(raw, "").strip();
        return value.indexOf('&') < 0 || value.indexOf(';') < 0 ? value : Parser.unescapeEntities(value, true);
    }
}
