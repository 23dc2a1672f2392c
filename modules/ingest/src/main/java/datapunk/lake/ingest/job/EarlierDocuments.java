package datapunk.lake.ingest.job;

import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Ledger.FileLine;
import datapunk.lake.formats.ContentVisitor.ContentInfo;
import datapunk.lake.model.ObservationKind;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The contents in which an earlier import found documents, when its files are read again. If all files of such a content have
 * readers now, nothing enters it any more. It has to end empty then, or the lake would keep them as documents too.
 */
final class EarlierDocuments {
    /** The media in an office file or a Wallet pass that was unpacked like an archive. It is read as one file now. */
    private static final Pattern EMBEDDED =
            Pattern.compile("(?i)\\.((doc|xls|ppt)[xm]|od[tsp]|epub|pkpass)!/\\* \\((photo|video|sound)\\)$");

    private EarlierDocuments() {}

    /** These contents. @param ledger of the earlier import @param version of all readers of today together */
    static List<ContentInfo> of(Ledger ledger, int version) {
        Stream<ContentInfo> documents = ledger.files().stream()
                .filter(line -> line.observations().containsKey(ObservationKind.DOCUMENT.code()))
                .map(line -> info(line, line.format(), version))
                .filter(ContentInfo::isWholeFolder);
        Stream<ContentInfo> embedded = ledger.files().stream()
                .filter(line -> !line.observations().isEmpty()
                        && EMBEDDED.matcher(line.path()).find())
                .map(line -> info(line, "document", version));
        return Stream.concat(documents, embedded).toList();
    }

    private static ContentInfo info(FileLine line, String format, int version) {
        return new ContentInfo(line.path(), format, version, false, -1, Optional.empty(), Optional.empty());
    }
}
