package datapunk.lake.formats.places;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.csv.CsvHead;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Shape;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * Reads the lists of places and web pages that a person saved, one table for each. The name of the list is the name of its
 * file. A text about the list may stand above the names of the columns.
 */
public final class SavedListReader implements FormatReader {
    private static final String ADDRESS = "URL";
    private static final int MOST_COLUMNS = 5;

    @Override
    public String format() {
        return "google-saved-list";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Google saved lists",
                "Google Takeout, “Saved”",
                "saved places and web pages with notes (most places have no coordinates in this export)",
                "");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public Set<ReadOptions.Option> options() {
        return Set.of(ReadOptions.Option.ENCODING);
    }

    @Override
    public int certainty(ContentHead head) {
        List<List<String>> rows = CsvHead.of(head).rows();
        int names = 0;
        while (names < rows.size() && !isNames(rows.get(names))) {
            names++;
        }
        if (names == rows.size()) {
            return 0;
        }
        boolean english = rows.get(names).getFirst().equalsIgnoreCase("Title")
                && rows.get(names).get(1).equalsIgnoreCase("Note");
        boolean google = rows.stream().skip(names + 1L).anyMatch(row -> row.size() > 2 && isMaps(row.get(2)));
        return english || google ? 90 : 0;
    }

    /** Whether these are the names of the columns: title, note and address come first in all languages. */
    private static boolean isNames(List<String> row) {
        return row.size() > 2 && row.size() <= MOST_COLUMNS && row.get(2).equalsIgnoreCase(ADDRESS);
    }

    private static boolean isMaps(String address) {
        return address.contains("google.") && address.contains("/maps")
                || address.contains("//maps.")
                || address.contains("ludocid=");
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        CsvTable table = CsvTable.of(content, sink);
        var about = new StringBuilder();
        boolean found = false;
        while (!found && table.nextAsColumns()) {
            found = isNames(table.columns());
            if (!found) {
                about.append(about.isEmpty() ? "" : "\n").append(String.join(",", table.columns()));
            }
        }
        if (!found) {
            sink.partial("This list has no column headers and could not be read.");
            return;
        }
        sink.count("columns", table.columns().size());
        String name = content.name();
        String list = name.endsWith(".csv") ? name.substring(0, name.length() - 4) : name;
        while (table.next()) {
            if (!isEmpty(table)) {
                sink.count("rows");
                sink.record(item(table, list, about.toString()));
            }
        }
    }

    private static boolean isEmpty(CsvTable row) {
        int column = 0;
        while (column < row.size() && row.get(column).isEmpty()) {
            column++;
        }
        return column == row.size();
    }

    private static ItemRecord item(CsvTable table, String list, String about) {
        String address = table.get(2);
        String title = table.get(0);
        var attributes = new AttributesBuilder();
        if (!list.isEmpty()) {
            attributes.put("list", list);
        }
        if (!about.isEmpty()) {
            attributes.put("listDescription", about);
        }
        for (int i = 3; i < table.size() && i < table.columns().size(); i++) {
            if (!table.get(i).isEmpty()) {
                attributes.put(table.columns().get(i), table.get(i));
            }
        }
        boolean place = isMaps(address);
        MapsAddress maps = place ? MapsAddress.of(address) : MapsAddress.NONE;
        String key = !place
                ? address
                : !maps.place().isEmpty()
                        ? maps.place()
                        : title + maps.position().map(Shape::toString).orElse("");
        return ItemRecord.of(
                        SavedPlacesReader.FEED,
                        place ? ObservationKind.PLACE : ObservationKind.APP_USE,
                        table.position())
                .shape(maps.position())
                .key("place", key)
                .title(title)
                .body(table.get(1))
                .links(address.isEmpty() ? List.of() : List.of(address))
                .attributes(attributes.build())
                .build();
    }
}
