package datapunk.lake.search.query;

import datapunk.lake.search.index.Documents;
import datapunk.lake.search.index.Kinds;
import datapunk.lake.search.people.PersonFilter;
import datapunk.lake.search.syntax.Dates.Days;
import datapunk.lake.search.syntax.FilterParser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.apache.lucene.search.MatchAllDocsQuery;
import org.apache.lucene.search.Query;

/** The names in the data that a caller may read. */
record KnownNames(Matcher visible, Places places, PersonFilter persons, boolean showsPlaces)
        implements FilterParser.Names {
    @Override
    public boolean isArea(String name) {
        return showsPlaces && places.isArea(name);
    }

    @Override
    public boolean isPlace(String name) {
        return showsPlaces && places.isPlace(name);
    }

    @Override
    public boolean isTripTitle(String name) {
        return showsPlaces && places.getTrips().isTitle(name);
    }

    @Override
    public List<Days> findTrips(String name) {
        return showsPlaces ? places.getTrips().find(name) : List.of();
    }

    @Override
    public boolean isPerson(String name) {
        try {
            return visible.exists(persons.matchName(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean isInPhotos(String phrase) {
        var photos = new Matcher(visible.snapshot(), visible.filter().andKinds(Kinds.of("media")));
        return exists(photos, WordQuery.phrase(Documents.WORDS, phrase));
    }

    @Override
    public boolean hasKind(String code) {
        var ofKind = new Matcher(visible.snapshot(), visible.filter().andKinds(Kinds.of(code)));
        return exists(ofKind, MatchAllDocsQuery.INSTANCE);
    }

    private static boolean exists(Matcher matcher, Query query) {
        try {
            return matcher.exists(query);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
