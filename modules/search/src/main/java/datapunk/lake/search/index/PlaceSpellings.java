package datapunk.lake.search.index;

import datapunk.lake.model.ObservationKind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.PhraseQuery;

/**
 * Finds how the visited places and trips divide a name into words. The letters are cut in every way whose pieces are
 * all words of the derived records, and a division counts if a place or trip has it as a phrase. Thus "sensoji" gives
 * "senso ji" if a place is named Sensō-ji. The words of other records are not used, because "not able" is no spelling of
 * "notable".
 */
public final class PlaceSpellings {
    /** The most words of a spelling. */
    public static final int MAX_WORDS = 4;

    private static final int MAX_LETTERS = 40;
    private static final int EXAMINED = 20;

    private final DerivedIndex.Contents contents;
    private final IndexSearcher searcher;

    PlaceSpellings(DerivedIndex.Contents contents) {
        this.contents = contents;
        searcher = new IndexSearcher(contents.reader());
        searcher.setQueryCache(null);
    }

    /** Lists the other ways to write the letters of some folded words. Only for callers that may read places. */
    public List<List<String>> listOthers(List<String> words) throws IOException {
        String letters = String.join("", words);
        List<List<String>> found = new ArrayList<>();
        if (letters.length() <= MAX_LETTERS) {
            divide(List.of(), letters, found);
        }
        found.remove(words);
        return found;
    }

    private void divide(List<String> before, String rest, List<List<String>> found) throws IOException {
        for (int end = before.size() == MAX_WORDS - 1 ? rest.length() : 1; end <= rest.length(); end++) {
            String word = rest.substring(0, end);
            if (contents.reader().docFreq(new Term(Documents.WORDS, word)) > 0) {
                List<String> words =
                        Stream.concat(before.stream(), Stream.of(word)).toList();
                if (end < rest.length()) {
                    divide(words, rest.substring(end), found);
                } else if (isInPlace(words)) {
                    found.add(words);
                }
            }
        }
    }

    private boolean isInPlace(List<String> words) throws IOException {
        var phrase = new PhraseQuery(Documents.WORDS, words.toArray(String[]::new));
        return Arrays.stream(searcher.search(phrase, EXAMINED).scoreDocs)
                .anyMatch(hit -> contents.records().get(hit.doc).item().kind() != ObservationKind.NOTE);
    }
}
