package datapunk.lake.formats.playback;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.csv.CsvAttributes;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.OtherFields;
import datapunk.lake.model.Feed;
import datapunk.lake.model.FormerItem;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import datapunk.lake.model.kind.Medium;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.UnaryOperator;

/** One play of a track, episode or film while it is read. Missing values stay empty. */
public final class Play {
    /** Longer plays are errors of the source. */
    public static final long MAX_MILLIS = 366 * 86_400_000L;

    /** Attributes that have the same meaning for all services. */
    private static final Set<String> RESERVED =
            Set.of("medium", "profile", "supplemental", "trackMs", "allDay", "floating", "utcAssumed");

    private final ItemRecord.Builder item;
    private final AttributesBuilder attributes = new AttributesBuilder();

    /** Begins a play whose entry is at this byte offset in its file. */
    public Play(Feed feed, Medium medium, Span span, long position) {
        item = ItemRecord.of(feed, ObservationKind.WATCH, position).span(span);
        attributes.put("medium", medium.code());
    }

    /**
     * Its names, as the source writes them.
     *
     * @param title track, episode or film
     * @param collection album, show or audiobook
     */
    public Play named(String title, String collection, String artist) {
        item.title(title).body(collection).people(artist.isBlank() ? List.of() : List.of(artist));
        return this;
    }

    /** The page of what was played. Anything but a web address is ignored. */
    public Play link(String address) {
        if (address.startsWith("https://") || address.startsWith("http://")) {
            item.links(List.of(address));
        }
        return this;
    }

    /** The length of the whole track, unless it is 0 or impossible. */
    public Play trackMillis(double millis) {
        if (millis >= 1 && millis <= MAX_MILLIS) {
            attributes.putJson("trackMs", Long.toString(Math.round(millis)));
        }
        return this;
    }

    /** Marks it as a play of which only the date is known. */
    public Play allDay() {
        attributes.putJson("allDay", "true");
        return this;
    }

    /** Names the start that an earlier reader gave to the play with this key, so that it stays hidden or deleted. */
    public Play formerlyAt(long start, Object... key) {
        var former = new FormerItem(item.key(key).build().id(), OptionalLong.of(start));
        attributes.putJson(FormerItem.ATTRIBUTE, former.json());
        return this;
    }

    /** Adds an attribute, unless it is empty. */
    public Play put(String name, String value) {
        if (!value.isEmpty()) {
            attributes.put(name, value);
        }
        return this;
    }

    /** Adds the values of an object under their own names, except those that were read, are false or are empty. */
    public Play putOthers(JsonTree source, Set<String> read) {
        OtherFields.put(attributes, source, read, RESERVED, UnaryOperator.identity());
        return this;
    }

    /** The columns of a table that become attributes: all but those that were read. */
    public static CsvAttributes otherColumns(List<String> names, Set<Integer> read) {
        return new CsvAttributes(
                names.stream()
                        .map(name -> RESERVED.contains(name) ? "source_" + name : name)
                        .toList(),
                read);
    }

    /** Writes the play of a row, with its {@link #otherColumns} and any cells beyond the header. */
    public void writeRow(Sink sink, CsvTable row, CsvAttributes others, Object... key) {
        for (int i = row.columns().size(); i < row.size(); i++) {
            put("column" + (i + 1), row.get(i));
        }
        sink.record(
                item.key(key).attributes(others.json(row, attributes.build())).build());
    }

    /** Writes the play, which its start and this key identify. */
    public void write(Sink sink, Object... key) {
        sink.record(item.key(key).attributes(attributes.build()).build());
    }
}
