package datapunk.lake.search.question;

import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.search.question.Sentence.Phrase;
import datapunk.lake.search.receipt.PurchaseKind;
import java.time.DayOfWeek;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Settles the words of a question about money, and decides whether it is about spending or about purchases.
 *
 * <p>It is about purchases if it names a kind of them, their title, or buying and booking: "how much did I spend on
 * hotels". Otherwise it is about payments: "how much did I spend in Japan".
 */
final class MoneySenses {
    /** The cues that belong to other subjects. */
    private static final Set<Cue> OTHER_CUES = EnumSet.of(
            Cue.HOW,
            Cue.HOW_LONG,
            Cue.CLOCK,
            Cue.LONGEST,
            Cue.TYPE,
            Cue.NIGHT,
            Cue.BEDTIME,
            Cue.SIZE,
            Cue.SPEND,
            Cue.TRAVEL,
            Cue.RIDE,
            Cue.VEHICLE,
            Cue.ON_FOOT,
            Cue.SEND,
            Cue.WRITE,
            Cue.GET,
            Cue.HEAR,
            Cue.SEE,
            Cue.VIDEO,
            Cue.BURN,
            Cue.MUTUAL,
            Cue.START,
            Cue.AT_ONCE);

    private final Sentence sentence;

    private MoneySenses(Sentence sentence) {
        this.sentence = sentence;
    }

    /** Whether the vocabulary of money takes over a phrase with a meaning. Trips stay, because they can be anchors. */
    static boolean keepsMeaning(Enum<?> meaning) {
        return switch (meaning) {
            case Cue cue -> !OTHER_CUES.contains(cue);
            case Grouping by -> by.isInterval() || by.isLocation() || by == Grouping.WEEKDAY || by == Grouping.HOUR;
            case DayOfWeek _, DayPart _ -> true;
            default -> meaning == Subject.TRIPS;
        };
    }

    /** Whether a word is about paying, buying or booking. */
    static boolean namesMoney(Sentence sentence) {
        return sentence.has(Cue.PAY, Cue.COST, Cue.BUY, Cue.BOOK, Subject.SPENDING, Subject.PURCHASES);
    }

    /** Whether words do so, or ask for a flight or the like that is still to come. */
    static boolean isAboutMoney(Sentence sentence) {
        return namesMoney(sentence)
                || (sentence.has(PurchaseKind.values())
                        && (sentence.has(Cue.NEXT)
                                || (sentence.has(Cue.WHEN) && sentence.has(Cue.PRESENT, Cue.HABIT))));
    }

    static Subject chooseSubject(Sentence sentence) {
        var senses = new MoneySenses(sentence);
        senses.settle();
        senses.joinTitles();
        Subject subject = senses.decide();
        senses.refuseOtherTopics(subject);
        return subject;
    }

    private void settle() {
        sentence.replace(Cue.SELLER, Grouping.TITLE);
        // "How many euros" asks for an amount.
        if (sentence.select(CurrencyWord.values()).stream().anyMatch(word -> sentence.follows(word, Cue.HOW_MANY))) {
            sentence.replace(Cue.HOW_MANY, Cue.HOW_MUCH);
        }
        // What is spent at restaurants is paid there, and not booked.
        if (!sentence.has(Cue.BOOK, Cue.NEXT, Subject.PURCHASES)) {
            sentence.replace(PurchaseKind.RESTAURANT, Cue.PLACE_NAME);
        }
        if (sentence.collect(PurchaseKind.class).size() > 1) {
            sentence.replace(PurchaseKind.ORDER);
        }
        if (sentence.collect(PurchaseKind.class).size() > 1) {
            sentence.replace(PurchaseKind.BOOKING);
        }
        // A booking lies at its destination, and has its origin only among its words.
        for (Phrase place : sentence.select(Cue.PLACE_NAME)) {
            if (sentence.follows(place, Cue.FROM)
                    && sentence.has(PurchaseKind.FLIGHT, PurchaseKind.TRAIN, PurchaseKind.BUS)
                    && sentence.has(Cue.TO)) {
                place.meanings().clear();
                place.meanings().add(Cue.TITLE_NAME);
            }
        }
    }

    /** Goods and their seller are both words of one purchase. */
    private void joinTitles() {
        List<Phrase> titles = sentence.select(Cue.TITLE_NAME);
        if (titles.size() > 1 && !sentence.has(Subject.SPENDING)) {
            titles.forEach(title -> title.meanings().remove(Cue.TITLE_NAME));
            sentence.add(titles.stream().map(Phrase::text).collect(Collectors.joining(" ")), Set.of(Cue.TITLE_NAME));
        }
    }

    private Subject decide() {
        boolean isPurchase = sentence.has(PurchaseKind.values()) || sentence.has(Subject.PURCHASES);
        Refusal.TWO_SUBJECTS.applyIf(sentence.has(Subject.TRIPS) || (isPurchase && sentence.has(Subject.SPENDING)));
        // Goods have no place, so whatever was bought somewhere is known only from its payment.
        boolean isBought = sentence.has(Cue.BUY) && !sentence.hasPlace() && !sentence.has(Subject.SPENDING);
        return isPurchase || isBought ? Subject.PURCHASES : Subject.SPENDING;
    }

    private void refuseOtherTopics(Subject subject) {
        Refusal.CATEGORY_OF_SPENDING.applyIf(sentence.has(Cue.CATEGORY));
        Refusal.MONEY_RECEIVED.applyIf(sentence.has(Cue.ME) && sentence.has(Cue.PAY) && !sentence.has(Cue.I, Cue.COST));
        boolean isOwn =
                sentence.has(Cue.I, Cue.MY, Cue.ME, Cue.PAST, Cue.OVER, Cue.TOTAL, Cue.LAST, Cue.NEXT, Subject.SPENDING)
                        || (!sentence.has(Cue.PRESENT)
                                && (sentence.hasPeriod()
                                        || sentence.has(Cue.PAY)
                                        || (sentence.has(Cue.MOST) && !sentence.has(Cue.LEAST))));
        Refusal.PRICE_IN_GENERAL.applyIf(!isOwn);
        // "How much did Anna pay" is not about what she was paid.
        boolean isOtherAgent = sentence.has(Cue.PAY)
                && !sentence.has(Cue.I, Cue.MY, Cue.ME)
                && sentence.select(Cue.TITLE_NAME, Cue.PLACE_NAME).stream()
                        .anyMatch(name -> sentence.follows(name, Cue.PAST, Cue.PRESENT));
        Refusal.DOINGS_OF_OTHERS.applyIf(isOtherAgent
                || (sentence.has(Cue.WHO) && !sentence.has(Cue.I, Cue.MY))
                || (sentence.has(Cue.WITH) && subject == Subject.SPENDING));
        boolean namesThing = subject == Subject.PURCHASES
                || sentence.hasPlace()
                || sentence.hasPeriod()
                || sentence.has(Grouping.values())
                || sentence.has(Cue.PAY, Cue.TITLE_NAME, Subject.SPENDING);
        Refusal.NO_SUBJECT.applyIf(!namesThing);
    }
}
