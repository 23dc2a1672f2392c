package datapunk.lake.search.question;

import datapunk.lake.bus.search.HistoryQuery;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import java.time.MonthDay;
import java.util.Optional;
import java.util.Set;

/** The names in the data that a caller may read. */
public interface NameLookup {
    /** How well a text matches a name, from worst to best. */
    enum Fit {
        NONE,
        PART,
        WHOLE,
        AREA
    }

    /** Looks a text up among the names of a kind, such as {@link Cue#PLACE_NAME}. */
    Fit test(Cue kind, String text);

    /** Whether a record of a subject has these words in its title. */
    boolean hasTitle(Subject subject, String words);

    /** Whether a payment went to somebody with these words in their name. */
    boolean hasCounterparty(String words);

    /** Whether a question has an answer, or several. */
    boolean hasAnswer(HistoryQuery query);

    /** Whether a trip has led to a place. */
    boolean hasTripTo(String place);

    /** Finds the kind of place that a word such as "museums" stands for. */
    Optional<String> findPlaceKind(String word);

    /** Finds the birthday of the one person with a name, or of the user for an empty name. */
    Optional<MonthDay> findBirthday(String person);

    /** Lists folded words of names and titles that may be one edit away from a folded word. */
    Set<String> listSimilarWords(String word);
}
