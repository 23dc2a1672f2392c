package datapunk.lake.formats.icloud;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.csv.CsvAttributes;
import datapunk.lake.formats.csv.CsvHead;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.formats.media.MediaFolders;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.media.ICloudPhotos;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads {@code Photo Details.csv}, which has a row for each file in its folder. A row is a sidecar, and the store finds
 * its file. Its key leaves out the folder, so that a photo which a later export has in another part, or among the
 * deleted ones, is the same record. The import date tells apart two duplicates in one library.
 */
public final class PhotoDetailsReader implements FormatReader {
    static final Feed FEED = new Feed(ICloudPhotos.FEED, Feed.Precision.MINUTE, false);
    private static final Pattern FILE_NAME = Pattern.compile("Photo Details(-\\d+)?\\.csv");
    private static final String NAME = "imgName";
    private static final String CHECKSUM = "fileChecksum";
    private static final String CREATED = "originalCreationDate";
    private static final String IMPORTED = "importDate";

    @Override
    public String format() {
        return "icloud-photo-details";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "iCloud Photos",
                "privacy.apple.com, “iCloud Photos”: `Photo Details.csv`",
                "the date of each photo and video, and whether it is a favourite, hidden or deleted",
                "view counts");
    }

    @Override
    public boolean readsWholeArchives() {
        return true;
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    /** Apple also writes tables without a single byte, which only their names identify. */
    @Override
    public int certainty(ContentHead head) {
        CsvHead table = CsvHead.of(head);
        boolean isTable = table.has(NAME) && (table.has(CHECKSUM) || table.has(CREATED) || table.has(IMPORTED));
        return isTable || (head.size() == 0 && FILE_NAME.matcher(head.name()).matches()) ? CERTAIN : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        CsvTable table = CsvTable.of(content, sink);
        sink.count("tables");
        if (!table.nextAsColumns()) {
            return;
        }
        var others =
                new CsvAttributes(table.columns(), Set.copyOf(List.of(table.column(NAME), table.column("viewCount"))));
        boolean knowsFolder = content.siblings().test(content.name());
        while (table.nextComplete(table.columns().size())) {
            sink.count("rows");
            String name = table.get(table.column(NAME));
            if (name.isEmpty()) {
                sink.reject("value-missing", NAME, table.position(), table.fragment());
                continue;
            }
            if (knowsFolder && !content.siblings().test(name)) {
                sink.count("rowsWithoutFile");
                sink.assumed("Some rows name a file that is not in their folder. A row is not shown without its file.");
            }
            OptionalLong imported = ExportDate.parse(table.get(table.column(IMPORTED)));
            sink.record(ItemRecord.of(FEED, ObservationKind.MEDIA, table.position())
                    .key(Content.alike(name), table.get(table.column(CHECKSUM)), imported)
                    .at(readTime(table, sink))
                    .title(Content.alike(name))
                    .media(List.of(name))
                    .attributes(Objects.requireNonNull(others.json(table, describe(name, table, content, sink))))
                    .build());
        }
    }

    /** A row with an unreadable date is kept, because it may hide its photo. */
    private static OptionalLong readTime(CsvTable row, Sink sink) {
        OptionalLong time = ExportDate.parse(row.get(row.column(CREATED)));
        if (time.isEmpty()) {
            sink.count("rowsWithoutDate");
            sink.assumed("Some rows have no readable originalCreationDate. Their photos keep their own dates.");
        }
        return time;
    }

    /** The attributes that all sidecars have under the same names. */
    private static String describe(String name, CsvTable row, Content content, Sink sink) {
        var attributes = new AttributesBuilder();
        attributes.put("fileName", Content.alike(name));
        MediaFolders.addFolder(content, false, attributes);
        boolean isDeleted = isSet(row, "deleted") || MediaFolders.isRecycled(content);
        if (isDeleted || isSet(row, "hidden")) {
            attributes.putJson("trashed", "true");
            sink.count(isDeleted ? "deleted" : "hidden");
            sink.assumed("Photos that are hidden or deleted in iCloud are stored, but not shown.");
        }
        if (isSet(row, "favorite")) {
            attributes.putJson("favorited", "true");
            sink.count("favourites");
        }
        return Objects.requireNonNull(attributes.build());
    }

    private static boolean isSet(CsvTable row, String column) {
        String value = row.get(row.column(column));
        return value.equalsIgnoreCase("yes") || value.equalsIgnoreCase("true");
    }
}
