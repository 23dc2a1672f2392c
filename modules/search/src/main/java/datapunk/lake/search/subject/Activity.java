package datapunk.lake.search.subject;

import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.Medium;
import datapunk.lake.search.index.Columns;
import datapunk.lake.search.index.IndexSnapshot;
import datapunk.lake.search.index.IndexedActivity;
import datapunk.lake.search.index.IndexedPlay;
import datapunk.lake.timeline.entry.Entry;
import datapunk.lake.timeline.entry.Play;
import datapunk.lake.timeline.entry.PlayRecord;
import datapunk.lake.timeline.entry.Scrobble;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** One source's record, with the number of its document. The ID and names of audio are rarely needed, and read on demand. */
public final class Activity implements PlayRecord {
    private final int doc;
    private final IndexedActivity facts;
    private final long stored;
    private final boolean isWallClock;
    private final IndexSnapshot snapshot;
    private final long start;
    private final long end;
    private @Nullable UUID id;
    private IndexedPlay.@Nullable Names names;

    /** Only {@link ActivityScan#readPage} sets it. */
    long version;

    Activity(IndexSnapshot snapshot, int doc, long start, Columns columns) throws IOException {
        this.snapshot = snapshot;
        this.doc = doc;
        this.start = start;
        end = start + columns.millis();

        facts = columns.readActivity();
        stored = columns.time(0);
        isWallClock = columns.isWallClock();
        id = isAudio() ? null : columns.key().id();
    }

    /** Reads the ID and the names of audio at once, which is much faster than on demand. */
    void readNames(Columns columns) throws IOException {
        names = columns.readPlayNames();
        id = columns.key().id();
    }

    /** Returns audio as a play with its names. */
    Play toPlay() {
        return new Play(
                new Entry(
                        id(),
                        source(),
                        ObservationKind.WATCH,
                        start,
                        end,
                        loadNames().title(),
                        ""),
                facts.origin().medium().orElseThrow(),
                loadNames().artist(),
                Scrobble.UNKNOWN);
    }

    /** Returns it in the form in which other records than plays are merged. A hash stands for its title and address. */
    Entry toEntry() {
        String likeness = facts.likeness() == 0 ? "" : Long.toHexString(facts.likeness());
        return new Entry(id(), source(), facts.origin().kind(), start, end, likeness, likeness);
    }

    /** The number of its document. */
    public int doc() {
        return doc;
    }

    /** What the index has of it. */
    public IndexedActivity facts() {
        return facts;
    }

    /** Its {@link Columns#version}, or 0 unless it was read for a page. */
    public long version() {
        return version;
    }

    long stored() {
        return stored;
    }

    boolean isWallClock() {
        return isWallClock;
    }

    @Override
    public long start() {
        return start;
    }

    @Override
    public long end() {
        return end;
    }

    @Override
    public String source() {
        return facts.origin().source();
    }

    @Override
    public UUID id() {
        try {
            if (id == null) {
                id = snapshot.columns(doc).key().id();
            }
            return id;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String artist() {
        return isAudio() ? Play.nameArtist(loadNames().artist()) : "";
    }

    private IndexedPlay.Names loadNames() {
        try {
            if (names == null) {
                names = snapshot.columns(doc).readPlayNames();
            }
            return names;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Optional<Scrobble> findScrobble() {
        try {
            return isAudio() ? Optional.of(snapshot.columns(doc).readScrobble()) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isAudio() {
        return facts.origin().medium().filter(Medium::isAudio).isPresent();
    }

    @Override
    public @Nullable Object identifyTitle() {
        return facts.likeness() == 0 ? null : facts.likeness();
    }

    @Override
    public boolean hasArtistOf(PlayRecord other) {
        // Only music has two names, and the first is its artist.
        return (facts.secondName() != 0
                        && other instanceof Activity indexed
                        && indexed.facts.hasName(facts.firstName()))
                || PlayRecord.super.hasArtistOf(other);
    }
}
