package datapunk.lake.app.cli.options;

import datapunk.lake.model.kind.KindGroup;
import java.util.List;
import java.util.stream.Stream;

/** Checks the kinds of data that an API key or a language model may read. */
public final class KindArguments {
    private static final List<String> KINDS =
            Stream.of(KindGroup.values()).map(KindGroup::code).toList();

    private KindArguments() {}

    /** Returns the codes of the kinds, with {@code all} spelled out. */
    public static List<String> expand(List<String> words) {
        for (String word : words) {
            if (!word.equals("all") && !KINDS.contains(word)) {
                throw new UsageException(
                        "Unknown kind of data \"" + word + "\". Use all, or any of: " + String.join(", ", KINDS) + ".");
            }
        }
        return words.contains("all") ? KINDS : words;
    }
}
