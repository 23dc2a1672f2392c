package datapunk.lake.store.removal.files;

import datapunk.lake.model.export.ExportLayout;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The parts of a file that a rewrite replaces by their remaining records, and what is lost with them.
 *
 * @param parts their paths
 * @param losses what the lake has not imported of them, as in {@link Contents#groups}
 */
record Conversion(List<String> parts, Map<String, Long> losses) {
    static final Conversion NONE = new Conversion(List.of(), Map.of());

    /** Emails are cut out of a mailbox, and the others have one record in each file, so nothing else goes with it. */
    private static final Set<String> EXACT_FORMATS =
            Set.of("mbox", "eml", "outlook-msg", "document", ExportLayout.FORMAT);

    /** A deleted item of these is a whole file too, but a deleted period takes only the location out of it. */
    private static final Set<String> FORMATS_OF_SINGLE_ITEMS =
            Set.of("photo", "video", "sound", "xmp-sidecar", "google-photos-sidecar", "google-keep");

    /** The conversion of the lines that have deleted items, or else deleted locations. */
    static Conversion of(List<LedgerLine> affected, boolean ofItems) {
        List<LedgerLine> replaced = affected.stream()
                .filter(line -> !EXACT_FORMATS.contains(line.format()))
                .filter(line -> !(ofItems && FORMATS_OF_SINGLE_ITEMS.contains(line.format())))
                .filter(line -> !Contents.of(List.of(line)).deletedOnly())
                .toList();
        return new Conversion(
                replaced.stream().map(LedgerLine::path).sorted().toList(),
                Contents.of(replaced).notImported());
    }
}
