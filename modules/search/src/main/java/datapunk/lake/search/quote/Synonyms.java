package datapunk.lake.search.quote;

import datapunk.lake.search.text.Language;
import datapunk.lake.search.text.Stems;
import datapunk.lake.search.text.Tokens;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.apache.lucene.util.BytesRef;

/** The everyday words of {@code synonyms.txt}. They also work without a model, and across English and German. */
final class Synonyms {
    private static final Map<BytesRef, Set<String>> BY_STEM = read();

    private Synonyms() {}

    /** Lists the folded words that may stand for a folded word, including its own entry. */
    static Set<String> find(String word, Language language) {
        return BY_STEM.getOrDefault(Stems.of(word, language), Set.of());
    }

    private static Map<BytesRef, Set<String>> read() {
        Map<BytesRef, Set<String>> byStem = new HashMap<>();
        try (InputStream in = Objects.requireNonNull(Synonyms.class.getResourceAsStream("synonyms.txt"))) {
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                List<String> group = Tokens.sequence(line.startsWith("#") ? "" : line);
                group.stream()
                        .flatMap(word -> Stems.ofQuery(word).stream())
                        .forEach(stem -> byStem.computeIfAbsent(stem, _ -> new TreeSet<>())
                                .addAll(group));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return byStem;
    }
}
