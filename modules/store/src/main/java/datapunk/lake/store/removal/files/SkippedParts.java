package datapunk.lake.store.removal.files;

import datapunk.lake.model.export.ExportLayout;
import java.util.Collection;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Tells from the ledger whether a reader passed over data without rejecting it. It uses what released readers have
 * already recorded, so that it also protects the uploads of existing lakes.
 */
final class SkippedParts {
    /** Their readers do not count what they pass over, such as sleep stages, ratings or the pictures in an MMS. */
    private static final Set<String> UNCOUNTED_FORMATS = Set.of(
            "browser-history",
            "x-archive",
            "facebook-posts",
            "instagram-posts",
            "fit",
            "nmea",
            "swarm",
            "polarsteps",
            "google-chat",
            "google-voice",
            "dawarich",
            "dawarich-extras",
            "google-settings",
            "sms-backup",
            "imessage",
            "telegram",
            "apple-notes",
            "apple-notes-export",
            "evernote",
            "outlook-pst",
            "outlook-msg",
            "pkpass",
            "amazon-orders",
            ExportLayout.ORIGINALS);

    /** The counts of shortened texts, of Wi-Fi scans, of the settings of OwnTracks, and of entries that are no payments. */
    private static final Set<String> SKIPPED_ELEMENTS = Set.of(
            "texts_cut",
            "truncatedMessages",
            "elements_left_out",
            "locationMetadata",
            "activeWifiScan",
            "raw_wifiScan",
            "wifiScans",
            "type_configuration",
            "type_cmd",
            "type_dump",
            "trades",
            "otherEntries",
            "voidEntries");

    private static final Pattern SKIPPED_SHEETS =
            Pattern.compile("Sheets without (latitude and longitude columns|a statement) were not read");

    private SkippedParts() {}

    /** Whether a line of the ledger with this format, these counted elements and this message has such parts. */
    static boolean exist(String format, Collection<String> elements, String message) {
        return UNCOUNTED_FORMATS.contains(format)
                || elements.stream().anyMatch(SKIPPED_ELEMENTS::contains)
                || SKIPPED_SHEETS.matcher(message).find();
    }
}
