package datapunk.lake.search.question;

import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.bus.search.HistoryQueryReader;
import datapunk.lake.search.text.PhraseLists;
import datapunk.lake.search.text.Tokens;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the trip, workout or appointment that the words of a related query name by its title. */
record AnchorTitles(NameLookup names, TypedWords words, Determiner determiner) {
    private static final Pattern PLURAL = Pattern.compile(".*(?:[^s]s|stunden|terminen?|abenden?|kursen?|proben)");

    /** The group is the employer, as in "I started at Acme" and "ich bei Acme angefangen habe". */
    private static final List<Pattern> START_OF_JOB = Stream.of(
                    "(?:i |my |mein\\w+ )?(?:started|began|starting|start)(?: working| work| my (?:new )?job)? (?:at|bei) (.+)",
                    "(?:my |meinem )?(?:first day at|ersten (?:arbeits)?tag bei) (.+)",
                    "(?:i joined|joining) (.+)",
                    "ich bei (.+?) (?:zu arbeiten )?(?:angefangen|begonnen)(?: habe?)?")
            .map(Pattern::compile)
            .toList();

    /** One of these tells the first day in a job from the interview. */
    private static final List<String> WORDS_FOR_START =
            PhraseLists.expand("first day, start, started, starting, join, joined, joining, onboarding, new job, "
                    + "erster Tag, erster Arbeitstag, Arbeitsbeginn, Beginn, Einstieg");

    /** Looks for the title in some subjects. Only an appointment, such as "the talk", may be a word for a subject. */
    Optional<AnchorClause> find(Subject... subjects) {
        int start = determiner == Determiner.NONE ? 0 : 1;
        boolean hasOwnWord = !IntStream.range(start, words.size()).allMatch(words::isKnown);
        String title = words.joinTyped(start, words.size() - start);
        return Stream.of(subjects)
                .filter(subject -> hasOwnWord
                        || (subject == Subject.EVENTS
                                && determiner.isDefinite()
                                && words.possible.has(Subject.values())))
                .filter(subject -> names.hasTitle(subject, title))
                .findFirst()
                .map(subject ->
                        new AnchorClause(describe(subject, title), subject == Subject.TRIPS || namesOne(title), false));
    }

    /** Whether a title stands for one record, as it does in "my wedding" but not in "my Spanish lessons". */
    boolean namesOne(String title) {
        return determiner.isDefinite() && !PLURAL.matcher(Tokens.fold(title)).matches();
    }

    boolean namesStartOfJob() {
        return findEmployer().isPresent();
    }

    /** Finds an appointment such as "First day at Acme". */
    Optional<AnchorClause> findStartOfJob() {
        return findEmployer().stream()
                .flatMap(employer -> WORDS_FOR_START.stream().map(word -> word + " " + employer))
                .filter(title -> names.hasTitle(Subject.EVENTS, title))
                .findFirst()
                .map(title -> new AnchorClause(describe(Subject.EVENTS, title), true, true));
    }

    /** Returns the employer's name as it was typed. */
    private Optional<String> findEmployer() {
        return START_OF_JOB.stream()
                .map(form -> form.matcher(words.joinFolded(0, words.size())))
                .filter(Matcher::matches)
                .map(match -> List.of(match.group(1).split(" ", -1)))
                .filter(words.folded::containsAll)
                .findFirst()
                .map(name -> words.joinTyped(Collections.indexOfSubList(words.folded, name), name.size()));
    }

    private static HistoryQuery describe(Subject subject, String title) {
        Map<String, String> fields = Map.of("operation", "list", "subject", RecordJson.toCode(subject), "title", title);
        return new HistoryQueryReader(name -> Optional.ofNullable(fields.get(name))).read();
    }
}
