package datapunk.lake.search.question;

import datapunk.lake.bus.search.HistoryConditions.Channel;
import datapunk.lake.bus.search.HistoryConditions.Mode;
import datapunk.lake.bus.search.HistoryConditions.Service;
import datapunk.lake.bus.search.HistoryConditions.Sport;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.search.question.NameLookup.Fit;
import datapunk.lake.search.question.QuestionPart.Words;
import datapunk.lake.search.subject.RecordKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the names among the words of a question. Only kinds of names that go with its other words are looked up:
 * "Maja" is a person in "when did I call Maja", but could be a place in "when was I at Maja's".
 */
final class NameReader {
    private static final Pattern EATING = Pattern.compile("(?:eat|ate|eaten|dine|dined)(?: out)?|gegessen|essen");

    private final TypedWords words;
    private final Sentence possible;
    private final NameLookup names;
    private final List<Cue> kinds = new ArrayList<>();
    private final boolean isQuestion;

    /** A name and its number of words. */
    record Name(Words part, int length) {}

    NameReader(TypedWords words, NameLookup names, boolean isClause) {
        this.words = words;
        this.names = names;
        possible = words.possible;
        isQuestion = isClause || mayAsk();
        boolean isContact = possible.has(Subject.CONTACT, Cue.HEAR)
                || possible.has(Channel.values())
                || possible.has(Service.values());
        if (isContact || possible.has(Cue.WITH, Cue.SEE, Subject.ENCOUNTERS, Subject.PHOTOS, Subject.BIRTHDAYS)) {
            kinds.add(Cue.PERSON_NAME);
        }
        if (possible.has(Subject.PLAYS, Cue.HEAR)) {
            kinds.addAll(List.of(Cue.ARTIST_NAME, Cue.TRACK_NAME));
        }
        kinds.add(Cue.PLACE_NAME);
    }

    /** Whether the known words could make a question. If not, no name is looked up. */
    boolean isQuestion() {
        return isQuestion;
    }

    private boolean mayAsk() {
        boolean isSearchable =
                possible.has(Subject.PHOTOS, Subject.NOTES, Subject.POSTS) || possible.has(Channel.values());
        boolean isSearch = isSearchable && !PeriodParser.mayHaveDate(words.joinFolded(0, words.size()));
        boolean asks = possible.has(Cue.QUESTION_WORDS)
                || possible.has(Cue.TOTAL, Cue.AVERAGE, Cue.FIRST, Cue.LAST, Cue.NEXT, Cue.MOST, Cue.EACH)
                || possible.has(Cue.I, Cue.PAST, Subject.SLEEP, Cue.CALENDAR)
                || (possible.has(Cue.MY) && possible.has(HealthKind.values()))
                || possible.has(Measure.values())
                || (possible.has(Cue.COST, Cue.PAY)
                        && (possible.has(Cue.MY) || PeriodParser.mayHaveDate(words.joinFolded(0, words.size()))))
                || (possible.has(Cue.PLURAL) && !isSearch);
        // "First" or "did" alone makes no question of a name.
        boolean isOneWord = possible.phrases.stream()
                        .flatMap(phrase -> phrase.meanings().stream())
                        .filter(meaning -> meaning != Cue.OVER)
                        .count()
                == 1;
        return asks && (!isOneWord || possible.has(Cue.HOW_OFTEN, Measure.DURATION, Cue.NEXT));
    }

    boolean isPerson(String text) {
        return isQuestion && kinds.contains(Cue.PERSON_NAME) && names.test(Cue.PERSON_NAME, text) != Fit.NONE;
    }

    /** Reads the longest name that begins at a word and has more words than its other readings. */
    Optional<Name> read(int start, int otherLength, QuestionPart before) {
        if (!isQuestion) {
            return Optional.empty();
        }
        boolean isAmbiguous = otherLength == 1 && mayAlsoBeName(start, before);
        int shortest = isAmbiguous ? 1 : otherLength + 1;
        for (int length = Math.min(TypedWords.MAX_PHRASE, words.size() - start); length >= shortest; length--) {
            boolean hasUnknown =
                    isAmbiguous || IntStream.range(start, start + length).anyMatch(word -> !words.isKnown(word));
            Optional<Words> name = readPlaceKind(start, length, before);
            if (name.isEmpty()) {
                name = chooseName(start, length, hasUnknown, before);
            }
            if (name.isPresent()) {
                return Optional.of(new Name(name.get(), length));
            }
        }
        return Optional.empty();
    }

    /** "The movies" are a place after "to", and "yoga" is an appointment after "next". */
    private boolean mayAlsoBeName(int word, QuestionPart before) {
        var phrase = new Words("", words.findMeanings(word, 1));
        boolean describesAppointment = word + 1 < words.size()
                && new Words("", words.findMeanings(word + 1, 1)).is(Subject.EVENTS)
                && (phrase.is(Sport.values()) || phrase.is(Channel.values()));
        if (before.is(Cue.NEXT) || describesAppointment) {
            return !phrase.is(Subject.EVENTS, Subject.BIRTHDAYS) && canBoundName(word);
        }
        return before.is(Cue.IN, Cue.TO) && phrase.is(Cue.NOUN) && phrase.is(WatchKind.FILM, Subject.POSTS);
    }

    /** A kind of place is what is asked for in "which museums", "my favourite restaurant" and "where did I eat". */
    private Optional<Words> readPlaceKind(int start, int length, QuestionPart before) {
        int end = start + length;
        boolean describesNext =
                end < words.size() && new Words("", words.findMeanings(end, 1)).is(Cue.NOUN, Grouping.DAY);
        String text = words.joinFolded(start, length);
        if (possible.has(Cue.WHERE) && EATING.matcher(text).matches()) {
            return names.findPlaceKind("restaurant")
                    .map(kind -> new Words(kind, Cue.PLACE_KIND, Grouping.PLACE, Cue.PLURAL));
        }
        boolean isAsked = before.is(Cue.WHAT, Cue.HOW_MANY, Cue.TOP, Cue.DIFFERENT)
                || words.joinFolded(0, start).endsWith("name of the")
                || (before.is(Cue.FIRST, Cue.LAST) && !before.is(Cue.GO) && possible.has(Cue.WHAT))
                || (before.is(Subject.VISITS) && possible.has(Cue.MOST) && !possible.has(Cue.I));
        if (!isAsked || describesNext || words.vocabulary.isForMoney()) {
            return Optional.empty();
        }
        Cue number = text.matches(".*(?:s|en)") ? Cue.PLACE_KIND : Cue.SINGULAR;
        return names.findPlaceKind(words.joinTyped(start, length))
                .map(kind -> new Words(kind, Set.copyOf(List.of(Cue.PLACE_KIND, Grouping.PLACE, Cue.PLURAL, number))));
    }

    private Optional<Words> chooseName(int start, int length, boolean hasUnknown, QuestionPart before) {
        String text = words.joinTyped(start, length);
        boolean mayBePart = hasUnknown && canBoundName(start) && canBoundName(start + length - 1);
        Optional<Words> name = findProperName(text, hasUnknown, mayBePart, before);
        if (words.vocabulary.isForMoney()) {
            return new MoneyNames(words, names).choose(start, length, name, before);
        }
        if (!hasUnknown || !canBoundTitle(start) || !canBoundTitle(start + length - 1)) {
            return name;
        }
        // A title may be any words, so it yields to other names unless the question is clearly about its subject.
        boolean isPlace = name.filter(one -> one.is(Cue.PLACE_NAME)).isPresent();
        boolean isLocation = isPlace && before.is(Cue.IN, Cue.TO);
        if (name.isEmpty() || (isPlace && !isLocation)) {
            Optional<Words> title = findTitleOfNamedSubject(text);
            if (title.isPresent()) {
                return title;
            }
        }
        boolean yieldsToCalendar = name.isEmpty()
                || (isPlace && isAboutCalendar() && !(isLocation && name.get().is(Cue.AREA)));
        return yieldsToCalendar && mayBePart && mayBeAppointment(before)
                ? findTitle(Subject.EVENTS, text).or(() -> name)
                : name;
    }

    /** Finds the person, artist, track or place that fits best. A place wins a draw only after "in" or "at". */
    private Optional<Words> findProperName(String text, boolean hasUnknown, boolean mayBePart, QuestionPart before) {
        Fit best = Fit.NONE;
        Cue chosen = Cue.PLACE_NAME;
        for (Cue kind : kinds) {
            Fit fit = kind == Cue.TRACK_NAME && !hasUnknown ? Fit.NONE : names.test(kind, text);
            boolean isPlausible = fit != Fit.NONE && (fit != Fit.PART || mayBePart);
            boolean isBetter = kind == Cue.PLACE_NAME
                    ? best == Fit.NONE || (before.is(Cue.IN) && fit.compareTo(best) >= 0)
                    : fit.compareTo(best) > 0;
            if (isPlausible && isBetter) {
                best = fit;
                chosen = kind;
            }
        }
        return switch (best) {
            case NONE -> Optional.empty();
            case AREA -> Optional.of(new Words(text, chosen, Cue.AREA));
            case PART, WHOLE -> Optional.of(new Words(text, chosen));
        };
    }

    private Optional<Words> findTitleOfNamedSubject(String text) {
        return Stream.of(RecordKind.values())
                .filter(RecordKind::hasTitle)
                .map(RecordKind::subject)
                .filter(subject -> switch (subject) {
                    case EVENTS -> false;
                    case WATCHES -> possible.has(subject, Cue.SEE, Service.NETFLIX, Service.YOUTUBE);
                    case PAGES -> possible.has(subject) || text.matches("[\\w.-]+\\.\\p{L}{2,}");
                    default -> possible.has(subject);
                })
                .flatMap(subject -> findTitle(subject, text).stream())
                .findFirst();
    }

    private Optional<Words> findTitle(Subject subject, String text) {
        return names.hasTitle(subject, text) ? Optional.of(new Words(text, Cue.TITLE_NAME, subject)) : Optional.empty();
    }

    /** Only the calendar knows the future, and who else was there. */
    private boolean isAboutCalendar() {
        boolean hasCompany = possible.has(Cue.WITH)
                && !possible.has(Cue.MOST)
                && !possible.has(Mode.values())
                && !possible.has(Channel.values());
        return hasCompany
                || possible.has(Cue.NEXT, Cue.CALENDAR)
                || (possible.has(Cue.WHEN, Subject.EVENTS)
                        && possible.has(Cue.PRESENT, Cue.HABIT)
                        && !possible.has(Cue.USUALLY, Cue.HOW_OFTEN, Cue.FIRST, Cue.LAST, Cue.OVER));
    }

    /** "In Lima" is a town even if the only record of it is the appointment "Flight to Lima". */
    private boolean mayBeAppointment(QuestionPart before) {
        boolean isAfterIn = before instanceof Words word && word.text().matches("in|nach");
        boolean isStay = before.is(Cue.IN, Cue.TO) && possible.has(Grouping.DAY, Subject.TRIPS, Cue.TRAVEL);
        return !isAfterIn && !isStay;
    }

    /** Part of a name neither begins nor ends with a number or a word of grammar. */
    private boolean canBoundName(int word) {
        return Character.isLetter(words.typed.get(word).codePointAt(0))
                && (!words.isKnown(word)
                        || words.findMeanings(word, 1).stream()
                                .anyMatch(meaning -> !(meaning instanceof Cue) || meaning == Cue.NOUN));
    }

    /** A title may also do so with a capital letter, as in "The Last Kingdom", or a digit, as in "Cars 2". */
    private boolean canBoundTitle(int word) {
        return canBoundName(word)
                || words.isCapitalised(word)
                || words.typed.get(word).matches("\\d");
    }

    /** Reads a word that no phrase or name covers: a German genitive such as "Majas", or a compound. */
    List<Words> readInflected(int word) {
        String folded = words.folded.get(word);
        boolean mayBeGenitive = possible.has(Subject.BIRTHDAYS)
                || (possible.has(Cue.FIRST, Cue.LAST) && !possible.has(Cue.I, Cue.FROM, Cue.WITH, Cue.TO));
        String name = words.typed.get(word).replaceFirst("s$", "");
        if (words.isGerman() && folded.endsWith("s") && mayBeGenitive && isPerson(name)) {
            return List.of(new Words(name, Cue.PERSON_NAME), new Words("s", Cue.POSSESSIVE));
        }
        return new CompoundSplitter(words.vocabulary)
                .split(folded, head -> findHead(head, folded).isPresent()).stream()
                        .map(part -> words.vocabulary
                                .find(part)
                                .map(meanings -> new Words(part, meanings))
                                .orElseGet(() -> findHead(part, folded).orElseThrow()))
                        .toList();
    }

    private Optional<Words> findHead(String head, String compound) {
        Optional<Words> place = switch (names.test(Cue.PLACE_NAME, head)) {
            case NONE -> Optional.empty();
            case AREA -> Optional.of(new Words(head, Cue.PLACE_NAME, Cue.AREA));
            case PART, WHOLE -> Optional.of(new Words(head, Cue.PLACE_NAME));
        };
        boolean isAppointment = compound.startsWith("termin", head.length()) && (place.isEmpty() || isAboutCalendar());
        return isAppointment ? findTitle(Subject.EVENTS, head).or(() -> place) : place;
    }
}
