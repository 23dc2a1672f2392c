package datapunk.lake.search.answer;

import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.model.Texts;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.index.Documents;
import datapunk.lake.search.people.ExchangeReader;
import datapunk.lake.search.question.Cue;
import datapunk.lake.search.question.NameLookup;
import datapunk.lake.search.subject.CallerData;
import datapunk.lake.search.text.Tokens;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.PhraseQuery;
import org.apache.lucene.search.Query;
import org.jspecify.annotations.Nullable;

/** Finds places, people, artists and tracks by name, among the data that one caller may read. */
final class NameResolver implements NameLookup {
    /** The most candidates for a name. */
    static final int MAX_CANDIDATES = 10;

    private final CallerData data;
    private @Nullable PlaceNames places;

    NameResolver(CallerData data) {
        this.data = data;
    }

    @Override
    public Fit test(Cue kind, String text) {
        try {
            if (kind == Cue.PLACE_NAME) {
                return findPlaces(text, "").stream()
                        .findFirst()
                        .map(place -> place.condition().isArea() && place.isExact()
                                ? Fit.AREA
                                : place.isExact() ? Fit.WHOLE : Fit.PART)
                        .orElse(Fit.NONE);
            }
            List<String> names = kind == Cue.PERSON_NAME
                    ? findPeople(text).stream()
                            .map(ExchangeReader.Partner::name)
                            .toList()
                    : findMusic(text, kind == Cue.TRACK_NAME);
            return names.stream()
                    .findFirst()
                    .map(name -> Tokens.normalise(name).equals(Tokens.normalise(text)) ? Fit.WHOLE : Fit.PART)
                    .orElse(Fit.NONE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<PlaceNames.PlaceMatch> findPlaces(String name, String id) throws IOException {
        if (!data.allows(KindGroup.PLACES)) {
            return List.of();
        }
        if (places == null) {
            places = new PlaceNames(data);
        }
        return id.isEmpty() ? places.find(name) : places.findById(id);
    }

    List<ExchangeReader.Partner> findPeople(String nameOrId) throws IOException {
        return data.openExchanges().find(nameOrId);
    }

    /** Finds the artist or track with a name, or else the artists whose names contain it. */
    List<String> findMusic(String text, boolean isTrack) throws IOException {
        String field = isTrack ? Documents.WORDS : Documents.PEOPLE;
        String wanted = Tokens.normalise(text);
        var query = new BooleanQuery.Builder().add(matchPhrase(field, text), Occur.FILTER);
        List<String> partial = new ArrayList<>();
        // The index has no list of names, so each play that is found excludes the others of its name.
        for (int i = 0; i < MAX_CANDIDATES; i++) {
            Optional<Texts> play = data.openIndex().findPlay(query.build()).map(FeedItem::texts);
            if (play.isEmpty()) {
                break;
            }
            String name = isTrack
                    ? play.get().title()
                    : play.get().people().getFirst().replaceFirst(" - Topic$", "");
            if (Tokens.normalise(name).equals(wanted)) {
                return List.of(name);
            }
            if (!isTrack && Collections.indexOfSubList(Tokens.sequence(name), Tokens.sequence(text)) >= 0) {
                partial.add(name);
            }
            query.add(matchPhrase(field, name), Occur.MUST_NOT);
        }
        return partial.stream().sorted().toList();
    }

    private static Query matchPhrase(String field, String text) {
        return new PhraseQuery(field, Tokens.sequence(text).toArray(String[]::new));
    }
}
