package datapunk.lake.search.question;

import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.search.question.QuestionPart.Words;
import datapunk.lake.search.receipt.PurchaseKind;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Decides whether some words of a question about money name a place, a counterparty or a purchase.
 *
 * <p>A town or country is always a place. Goods and bookings come first in a question about buying, booking or a
 * price. Otherwise a place with exactly that name comes first, then a counterparty, a purchase, and the purpose of a
 * payment. "What did Hotel Corvo cost" is thus the booking, and "what did I spend at Hotel Corvo" the payments there,
 * if the hotel was paid under its name.
 */
record MoneyNames(TypedWords words, NameLookup names) {
    /** Chooses the meaning of some words, which may also be the name of a place. */
    Optional<Words> choose(int start, int length, Optional<Words> place, QuestionPart before) {
        if (place.filter(one -> one.is(Cue.AREA)).isPresent() || !mayBeTitle(start, length)) {
            return place;
        }
        Sentence possible = words.possible;
        String text = words.joinTyped(start, length);
        Optional<Words> purchase = Optional.of(new Words(text, Cue.TITLE_NAME, Subject.PURCHASES))
                .filter(_ -> !possible.has(Subject.SPENDING) && names.hasTitle(Subject.PURCHASES, text));
        boolean isAt = before instanceof Words word && word.text().matches("at|bei|beim|im");
        boolean isBooked = hasOtherKind(start, length) || possible.has(Cue.BUY, Cue.BOOK, Subject.PURCHASES);
        // A town that the user has not been to can be that of a booking, but is no counterparty.
        if (place.isEmpty() && before instanceof Words word && word.text().matches("in|nach")) {
            return purchase.filter(_ -> isBooked);
        }
        boolean isPriced = !isAt && (possible.has(Cue.COST) || (place.isPresent() && before.is(Cue.FOR)));
        boolean isHotel = IntStream.range(start, start + length)
                .anyMatch(word -> read(word).is(PurchaseKind.HOTEL));
        if (purchase.isPresent() && (isBooked || isPriced || (isHotel && !names.hasCounterparty(text)))) {
            return purchase;
        }
        var payee = new Words(text, Cue.TITLE_NAME, Subject.SPENDING);
        boolean isWholePlace = place.isPresent() && names.test(Cue.PLACE_NAME, text) == NameLookup.Fit.WHOLE;
        if (isWholePlace) {
            return place;
        }
        return Optional.of(payee)
                .filter(_ -> names.hasCounterparty(text))
                .or(() -> place)
                .or(() -> purchase)
                .or(() -> Optional.of(payee).filter(_ -> names.hasTitle(Subject.SPENDING, text)));
    }

    /** Whether a word outside the name, unlike the first of "Hotel Corvo", is a kind of purchase. */
    private boolean hasOtherKind(int start, int length) {
        return IntStream.range(0, words.size())
                .filter(word -> word < start || word >= start + length)
                .anyMatch(word -> read(word).is(PurchaseKind.values()));
    }

    /** A title has an unknown word. Its known words are nouns, or have a capital letter within it, as in "Home Depot". */
    private boolean mayBeTitle(int start, int length) {
        return IntStream.range(start, start + length)
                        .anyMatch(word ->
                                !words.isKnown(word) && words.typed.get(word).matches(".*\\p{L}.*"))
                && IntStream.range(start, start + length)
                        .allMatch(word -> !words.isKnown(word)
                                || (read(word).is(Cue.NOUN)
                                        && !read(word).is(Cue.PAY, Cue.COST, Subject.SPENDING, Subject.PURCHASES))
                                || (words.isCapitalised(word) && !words.isGerman())
                                || (word > start
                                        && word < start + length - 1
                                        && (read(word).is(Cue.AND, Cue.POSSESSIVE)
                                                || read(word).meanings().isEmpty())));
    }

    private Words read(int word) {
        return new Words("", words.findMeanings(word, 1));
    }
}
