package datapunk.lake.bench.ask;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A name, which the prose must assert in whole words and before any of its rivals.
 *
 * @param forms its spellings and translations
 * @param rivals plausible wrong answers
 */
record ExpectedName(List<String> forms, List<String> rivals) implements ExpectedAnswer {
    @Override
    public boolean isStatedIn(String prose) {
        String names = Stream.concat(forms.stream(), rivals.stream())
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        return Pattern.compile("(?iU)\\b(" + names + ")\\b")
                .matcher(prose)
                .results()
                .filter(name -> ExpectedAnswer.isAsserted(prose, name))
                .limit(1)
                .anyMatch(first -> forms.stream().anyMatch(first.group()::equalsIgnoreCase));
    }

    @Override
    public String toString() {
        return forms.getFirst();
    }
}
