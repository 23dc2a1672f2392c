package datapunk.lake.app;

import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The page of all formats, drawn from what their readers say about themselves and what was measured last. */
public final class FormatsPage {
    private FormatsPage() {}

    /**
     * How fast a format is read.
     *
     * @param recordsPerSecond records that one core reads in a second
     * @param ratio the same divided by what the plain parser of the format does on the same bytes
     */
    public record Speed(long recordsPerSecond, double ratio) {}

    /** Draws the page. @param speeds by format; a format may have none */
    public static String draw(List<FormatReader> readers, Map<String, Speed> speeds) {
        var page = new StringBuilder("""
                # Formats

                The formats that the lake imports, and where to get them. This page is generated from the readers.
                Formats are detected by content, never by file name. Archives (zip, tar, gzip) are opened, including
                nested ones. Unrecognised files are stored as documents and can be re-read once a reader exists.
                """);
        if (!speeds.isEmpty()) {
            page.append("""

                    **Speed** is records per second on one core. The figure in brackets is that speed relative to a
                    plain parser of the format on the same bytes. Measure it with `./lake bench formats`.
                    """);
        }
        readers.stream()
                .sorted(Comparator.comparing(reader -> reader.description().title(), String.CASE_INSENSITIVE_ORDER))
                .forEach(reader -> page.append(entry(reader, speeds)));
        return page.toString();
    }

    private static String entry(FormatReader reader, Map<String, Speed> speeds) {
        FormatDescription description = reader.description();
        Speed speed = speeds.get(reader.format());
        return "\n## " + description.title() + "\n\n"
                + MarkdownText.item("**Source:** " + description.origin())
                + MarkdownText.item("**Imported:** " + description.read())
                + (description.unread().isEmpty() ? "" : MarkdownText.item("**Not imported:** " + description.unread()))
                + (speed == null
                        ? ""
                        : MarkdownText.item(String.format(
                                Locale.ROOT,
                                "**Speed:** %,d records per second (%.1f×)",
                                speed.recordsPerSecond(),
                                speed.ratio())))
                + MarkdownText.item("**Name in import reports:** `" + reader.format() + "`");
    }
}
