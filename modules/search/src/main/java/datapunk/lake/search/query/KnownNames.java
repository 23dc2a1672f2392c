package datapunk.lake.search.query;

import datapunk.lake.search.syntax.FilterParser;
import java.io.IOException;
import java.io.UncheckedIOException;

/** The names in the data that a caller may read. */
record KnownNames(Matcher visible, Places places, boolean showsPlaces) implements FilterParser.Names {
    @Override
    public boolean isArea(String name) {
        return showsPlaces && places.isArea(name);
    }

    @Override
    public boolean isPlace(String name) {
        return showsPlaces && places.isPlace(name);
    }

    @Override
    public boolean isPerson(String name) {
        try {
            return visible.exists(WordQuery.person(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
