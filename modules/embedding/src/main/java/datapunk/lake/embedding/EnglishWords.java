package datapunk.lake.embedding;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The common English words and names in the bundled model's vocabulary. Needs no native code. Thread-safe. */
public final class EnglishWords {
    private static final String[] SORTED = read();

    private EnglishWords() {}

    /** Whether it has this word, in lower case. */
    public static boolean contains(String word) {
        return Arrays.binarySearch(SORTED, word) >= 0;
    }

    private static String[] read() {
        var files = new ModelFiles.Bundled();
        List<String> words = new ArrayList<>();
        var json = JsonFactory.builder()
                .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                .build();
        try (JsonParser in = json.createParser(
                files.open(ManifestReader.read(files).tokenizer().name()))) {
            for (JsonToken token = in.nextToken(); token != null; token = in.nextToken()) {
                if (token == JsonToken.VALUE_NUMBER_INT
                        && "vocab".equals(in.getParsingContext().getParent().getCurrentName())) {
                    words.add(in.currentName());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return words.stream().sorted().toArray(String[]::new);
    }
}
