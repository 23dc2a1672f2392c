package datapunk.lake.media.document;

import datapunk.lake.formats.Utf16ToUtf8InputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Finds and reads the parts of a zipped document, within one limit for all of them. */
final class OfficeParts {
    private static final int MAX_BYTES = 32 << 20;
    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");

    /** The kinds of relationship that lead to more text of the same page. */
    private static final Pattern INSERTED = Pattern.compile(".*/(notesSlide|comments|drawing|chart|diagramData)");

    private final ZipFile zip;
    private final Set<String> listed = new HashSet<>();
    private int bytesLeft = MAX_BYTES;

    private record Relationship(String type, String target) {}

    OfficeParts(ZipFile zip) {
        this.zip = zip;
    }

    boolean has(String name) {
        return zip.getEntry(name) != null;
    }

    /** Whether a part was cut or left out because of the limit. */
    boolean isExhausted() {
        return bytesLeft == 0;
    }

    /** Returns the markup of a part, or an empty string if there is none. */
    String read(String name) throws IOException {
        ZipEntry entry = zip.getEntry(name);
        try (InputStream in = entry == null ? InputStream.nullInputStream() : zip.getInputStream(entry)) {
            byte[] bytes = Utf16ToUtf8InputStream.ifMarked(in).readNBytes(bytesLeft);
            bytesLeft -= bytes.length;
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }

    /** Lists the parts with such names, so that {@code slide2} comes before {@code slide10}. */
    List<String> list(String pattern) {
        return zip.stream()
                .map(ZipEntry::getName)
                .filter(Pattern.compile(pattern).asMatchPredicate())
                .sorted(Comparator.comparing(name ->
                        NUMBER.matcher(name).replaceAll(digits -> digits.group().length() + digits.group())))
                .toList();
    }

    /** Lists the slides or sheets to which some elements of a main part refer, in their order. */
    List<String> listPages(String main, String element) throws IOException {
        Map<String, Relationship> relationships = readRelationships(main);
        List<String> pages = new ArrayList<>();
        MarkupCursor.visit(read(main), (name, cursor) -> {
            Relationship page = name.equals(element) ? relationships.get(cursor.getAttribute("id")) : null;
            if (page != null) {
                pages.add(page.target());
            }
        });
        return pages;
    }

    /** Lists the notes, comments, text boxes, charts and diagrams of a part. None is listed twice. */
    List<String> listInserted(String part) throws IOException {
        List<String> found = new ArrayList<>();
        Deque<String> open = new ArrayDeque<>(List.of(part));
        while (!open.isEmpty()) {
            for (Relationship one : readRelationships(open.pop()).values()) {
                if (INSERTED.matcher(one.type()).matches() && has(one.target()) && listed.add(one.target())) {
                    found.add(one.target());
                    open.add(one.target());
                }
            }
        }
        return found;
    }

    private Map<String, Relationship> readRelationships(String part) throws IOException {
        String folder = part.substring(0, part.lastIndexOf('/') + 1);
        Map<String, Relationship> found = new LinkedHashMap<>();
        MarkupCursor.visit(
                read(folder + "_rels/" + part.substring(folder.length()) + ".rels"),
                (_, cursor) -> found.put(
                        cursor.getAttribute("Id"),
                        new Relationship(cursor.getAttribute("Type"), resolve(folder, cursor.getAttribute("Target")))));
        return found;
    }

    /** Turns {@code ../charts/chart1.xml} in {@code ppt/slides/} into {@code ppt/charts/chart1.xml}. */
    private static String resolve(String folder, String target) {
        Deque<String> names = new ArrayDeque<>();
        for (String name : (target.startsWith("/") ? target : folder + target).split("/", -1)) {
            if (name.equals("..")) {
                names.pollLast();
            } else if (!name.isEmpty() && !name.equals(".")) {
                names.add(name);
            }
        }
        return String.join("/", names);
    }
}
