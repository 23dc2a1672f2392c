package datapunk.lake.formats.icloud;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.JsonTreeWriter;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.media.ICloudPhotos;
import datapunk.lake.model.media.TakeoutAlbums;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Reads the lists of file names in Apple's export. An album is a record with these names, which the store looks up in
 * all parts. The lists of hidden photos and favourites are stored in the same way, and memories are only counted.
 */
public final class AlbumListReader implements FormatReader {
    /** A longer list continues in records without a title. */
    static final int NAMES_PER_RECORD = 5_000;

    private static final int LONGEST_TITLE = 255;
    private static final Pattern HEADER =
            Pattern.compile("(?:\u00ef\u00bb\u00bf)?\"?(imgName|imageName|Images)\"?(?:[\\r\\n]|$)");
    private static final Pattern FOLDER = Pattern.compile("(?:^|/)(?:Albums|Memories)/[^/]+\\.csv$");
    private static final Pattern EXPORT = Pattern.compile("(?i)icloud[^/]{0,255}+/[^/]{1,255}+/[^/]{1,255}\\.csv$");
    private static final Map<String, String> BUILT_IN = Map.of(
            "Hidden", ICloudPhotos.HIDDEN, "Favorites", ICloudPhotos.FAVOURITES, "Favourites", ICloudPhotos.FAVOURITES);

    @Override
    public String format() {
        return "icloud-albums";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "iCloud Photos albums",
                "privacy.apple.com, “iCloud Photos”: the folder `Albums`",
                "the title and the file names of each album, of the favourites and of the hidden photos",
                "memories, which are only counted");
    }

    @Override
    public boolean readsWholeArchives() {
        return true;
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    /** Only {@code imgName} is Apple's own word. Other headers, and empty files, need the path of an export. */
    @Override
    public int certainty(ContentHead head) {
        var header = HEADER.matcher(head.latin1(20));
        if (header.lookingAt()) {
            boolean isList = header.group(1).equals("imgName")
                    || FOLDER.matcher(head.path()).find()
                    || EXPORT.matcher(head.path()).find();
            return isList ? CERTAIN : 0;
        }
        boolean isEmptyList = head.size() == 0
                && FOLDER.matcher(head.path()).find()
                && EXPORT.matcher(head.path()).find();
        return isEmptyList ? CERTAIN : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        CsvTable table = CsvTable.of(content, sink);
        table.nextAsColumns();
        if (content.folder().equals("Memories")
                || (table.column("imageName") == 0 && !content.folder().equals("Albums"))) {
            sink.count("memories");
            sink.assumed("Memories are not albums, and were left out.");
            return;
        }
        String title = readTitle(content);
        List<JsonTree> names = new ArrayList<>();
        int part = 0;
        while (table.next()) {
            if (names.size() == NAMES_PER_RECORD) {
                emit(title, part++, names, sink);
                names.clear();
            }
            // The table has one column, so a separator outside of quotation marks belongs to the name.
            String name = table.size() == 1 ? table.get(0) : table.fragment().strip();
            names.add(new JsonTree.TextNode(Content.alike(name).replace('\0', '\ufffd')));
        }
        emit(title, part, names, sink);
    }

    private static String readTitle(Content content) {
        String title = Content.alike(content.name()).replaceFirst("(?i)(?<=.)\\.csv$", "");
        return title.substring(0, Math.min(title.length(), LONGEST_TITLE));
    }

    private static void emit(String title, int part, List<JsonTree> names, Sink sink) {
        var attributes = new AttributesBuilder();
        String builtIn = BUILT_IN.get(title);
        if (builtIn == null) {
            attributes.put("folder", ICloudPhotos.ALBUM_PREFIX + title);
            sink.assumed("A name that several photos have is left out of its album. ./lake edit album counts these.");
        } else {
            attributes.put("list", builtIn);
        }
        attributes.putJson("fileNames", JsonTreeWriter.toText(new JsonTree.ArrayNode(List.copyOf(names))));
        sink.count(TakeoutAlbums.ELEMENT);
        sink.count("albumEntries", names.size());
        sink.record(ItemRecord.of(PhotoDetailsReader.FEED, ObservationKind.MEMORY, 0)
                .key("album", title, part)
                .title(builtIn == null && part == 0 ? title : "")
                .attributes(attributes.build())
                .build());
    }
}
