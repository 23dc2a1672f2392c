package datapunk.lake.search.question;

import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.HistoryConditions;
import datapunk.lake.bus.search.HistoryConditions.Channel;
import datapunk.lake.bus.search.HistoryConditions.Direction;
import datapunk.lake.bus.search.HistoryConditions.Mode;
import datapunk.lake.bus.search.HistoryConditions.Service;
import datapunk.lake.bus.search.HistoryConditions.Sport;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import datapunk.lake.bus.store.PersonId;
import datapunk.lake.search.question.Sentence.Phrase;
import datapunk.lake.search.receipt.PurchaseKind;
import java.time.DayOfWeek;
import java.util.List;
import java.util.Optional;

/** Reads the conditions of a question from its names and the words before them. */
record ConditionChoice(Sentence sentence, Subject subject) {

    HistoryConditions choose() {
        Phrase person = sentence.findName(Cue.PERSON_NAME);
        Refusal.POSSESSIVE_WITHOUT_NAME.applyIf(sentence.select(Cue.POSSESSIVE).stream()
                .anyMatch(ending ->
                        !sentence.follows(ending, Cue.PERSON_NAME, Cue.ARTIST_NAME, Cue.PLACE_NAME, Cue.TITLE_NAME)));
        List<Phrase> places = sentence.select(Cue.PLACE_NAME, Cue.HOME, Cue.WORK, Cue.ABROAD).stream()
                .filter(place -> !place.is(Cue.WORK)
                        || place.equals(sentence.select(Cue.WORK).getLast()))
                .toList();
        Optional<Direction> direction = switch (subject) {
            case CONTACT -> chooseSender(person);
            case MOVES -> chooseEnd(places.isEmpty() ? Phrase.NONE : places.getFirst());
            default -> Optional.empty();
        };
        refuseOtherRoles(person);
        boolean isOwnBirthday = subject == Subject.BIRTHDAYS
                && sentence.has(Cue.MY, Cue.I)
                && !sentence.has(Cue.PLURAL, Cue.WHO, Cue.PERSON_NAME);
        return new HistoryConditions(
                choosePlace(places),
                "",
                person.text(),
                isOwnBirthday ? PersonId.ME.text() : "",
                subject == Subject.CONTACT ? chooseChannel() : Optional.empty(),
                sentence.findOnly(Service.class),
                direction,
                sentence.findOnly(Mode.class),
                sentence.findOnly(Sport.class),
                sentence.findName(Cue.ARTIST_NAME).text(),
                sentence.findName(Cue.TRACK_NAME).text(),
                sentence.collect(DayOfWeek.class),
                chooseKind(),
                sentence.findName(Cue.TITLE_NAME).text(),
                "",
                sentence.findOnly(CurrencyWord.class).map(Enum::name).orElse(""));
    }

    private String chooseKind() {
        return sentence.findOnly(WatchKind.class)
                .map(RecordJson::toCode)
                .or(() -> sentence.findOnly(PurchaseKind.class).map(RecordJson::toCode))
                .or(() -> sentence.findOnly(HealthKind.class).map(RecordJson::toCode))
                .orElse(sentence.findName(Cue.PLACE_KIND).text());
    }

    /** The lake knows who attended an appointment and who is in a photo, but not what these people did. */
    private void refuseOtherRoles(Phrase person) {
        boolean isAsked = sentence.has(Cue.WHO, Grouping.PERSON);
        boolean isCompany = switch (subject) {
            case EVENTS -> sentence.has(Cue.WITH, Cue.MUTUAL) || (sentence.has(Cue.I) && !sentence.has(Cue.POSSESSIVE));
            case ENCOUNTERS -> sentence.has(Cue.I, Cue.MY, Cue.WITH) || !sentence.has(Cue.PAST);
            case PHOTOS ->
                isAsked
                        ? sentence.has(Cue.IN, Cue.I)
                        : sentence.follows(person, Subject.PHOTOS, Cue.WITH)
                                || (sentence.has(Cue.IN) && sentence.has(Cue.PRESENT))
                                || isAfterGermanOf(person);
            case PLAYS -> !sentence.has(Cue.PERSON_NAME, Cue.WITH);
            default -> true;
        };
        boolean isNamed = sentence.has(Cue.PERSON_NAME);
        Refusal.DOINGS_OF_OTHERS.applyIf(
                (isNamed || isAsked) && subject != Subject.CONTACT && (!isCompany || (isNamed && isAsked)));
    }

    /** "Fotos von Maja" show her, while "photos from Maja" were sent by her. */
    private boolean isAfterGermanOf(Phrase person) {
        return person.position() > 0
                && sentence.phrases.get(person.position() - 1).text().equals("von");
    }

    private String choosePlace(List<Phrase> places) {
        if (places.isEmpty()) {
            return "";
        }
        Phrase place = places.getFirst();
        Phrase area = places.getLast();
        Refusal.PLACE_IS_NOT_LOCATION.applyIf(!isWhereUserWas(place));
        boolean isInArea = places.size() == 2 && area.is(Cue.AREA) && sentence.follows(area, Cue.IN, Cue.PLACE_NAME);
        Refusal.TWO_PLACES.applyIf(places.size() > 1 && !isInArea);
        String name = place.is(Cue.HOME)
                ? "home"
                : place.is(Cue.WORK) ? "work" : place.is(Cue.ABROAD) ? "abroad" : place.text();
        return places.size() == 1 ? name : name + ", " + area.text();
    }

    /** "Emails from work" and "artists from Japan" do not say where the user was. */
    private boolean isWhereUserWas(Phrase place) {
        boolean isBare =
                !sentence.follows(place, Cue.IN, Cue.TO, Cue.FROM, Cue.WITH, Cue.BY, Cue.FOR, Cue.PAST, Cue.PRESENT);
        boolean isBareArea = isBare && place.is(Cue.AREA, Cue.ABROAD);
        boolean isIn = sentence.follows(place, Cue.IN) || (isBare && place.is(Cue.HOME));
        return switch (subject) {
            case VISITS ->
                isIn
                        || (sentence.follows(place, Cue.TO)
                                && (sentence.has(Subject.VISITS) || !sentence.has(Cue.HOW_LONG, Measure.DURATION)))
                        || (isBare
                                && (place.is(Cue.WORK, Cue.ABROAD)
                                        || sentence.follows(place, Cue.NOT)
                                        || sentence.has(Subject.VISITS, Cue.NOUN)
                                        || !sentence.has(Cue.I, Cue.MY, Cue.PAST, Cue.PRESENT)));
            case TRIPS, HOMES -> isIn || isBareArea || sentence.follows(place, Cue.TO);
            case MOVES -> isIn || isBareArea || place.is(Cue.TO) || sentence.follows(place, Cue.TO, Cue.FROM);
            case SPENDING, PURCHASES -> !sentence.follows(place, Cue.FROM, Cue.WITH);
            case PHOTOS -> isIn || isBareArea || sentence.follows(place, Cue.FROM);
            case CONTACT -> sentence.follows(place, Cue.IN) && place.is(Cue.AREA) && !sentence.follows(place, Cue.TO);
            default -> isIn || isBareArea;
        };
    }

    private Optional<Direction> chooseEnd(Phrase place) {
        boolean isGrouped =
                !sentence.hasPlace() && sentence.has(Cue.WHERE, Grouping.PLACE, Grouping.TOWN, Grouping.COUNTRY);
        if (sentence.follows(place, Cue.FROM) || (isGrouped && sentence.has(Cue.FROM))) {
            return Optional.of(Direction.FROM);
        }
        boolean isFlight =
                sentence.has(Mode.PLANE) && (isGrouped || (sentence.hasPlace() && !sentence.follows(place, Cue.IN)));
        boolean isArrival = isFlight
                || sentence.follows(place, Cue.TO)
                || place.is(Cue.TO, Cue.HOME)
                || (isGrouped && sentence.has(Cue.TO));
        return isArrival ? Optional.of(Direction.TO) : Optional.empty();
    }

    private Optional<Channel> chooseChannel() {
        if (sentence.has(Channel.values())) {
            return sentence.findOnly(Channel.class);
        }
        if (sentence.has(Service.values())) {
            return Optional.of(Channel.CHAT);
        }
        boolean ranksPartners = sentence.has(Grouping.PERSON) && sentence.has(Cue.MOST, Cue.MUTUAL, Cue.SEND, Cue.WITH);
        Refusal.CONTACT_WITHOUT_PARTNER.applyIf(!sentence.has(Cue.PERSON_NAME, Cue.WHO) && !ranksPartners);
        if (sentence.has(Cue.WRITE)) {
            return Optional.of(Channel.WRITTEN);
        }
        return sentence.has(Cue.HOW_LONG, Cue.LONGEST, Measure.DURATION) || sentence.hasBoundIn("s")
                ? Optional.of(Channel.CALL)
                : Optional.empty();
    }

    private Optional<Direction> chooseSender(Phrase person) {
        boolean isFromUser = sentence.select(Cue.ME).stream().anyMatch(me -> sentence.follows(me, Cue.FROM, Cue.BY));
        boolean isOtherAgent = !sentence.has(Cue.I, Cue.MY)
                && (sentence.follows(person, Cue.PAST, Cue.PRESENT) || sentence.has(Cue.WHO));
        Refusal.CONTACT_OF_OTHERS.applyIf(isOtherAgent
                && sentence.has(Cue.GET, Cue.MUTUAL, Cue.MAKE)
                && !sentence.has(Cue.ME, Cue.FROM, Grouping.PERSON));
        Refusal.HEARING_IS_NOT_CONTACT.applyIf(sentence.has(Cue.HEAR) && !sentence.has(Cue.FROM));
        Refusal.PARTNER_OF_OTHERS.applyIf(sentence.has(Cue.PERSON_NAME) && sentence.has(Cue.WHO, Grouping.PERSON));
        Refusal.ON_BEHALF_OF_PERSON.applyIf(sentence.follows(person, Cue.FOR));
        if (!sentence.has(Cue.FROM)
                && (sentence.has(Cue.MUTUAL)
                        || sentence.follows(person, Cue.WITH)
                        || (sentence.has(Cue.WHO) && sentence.has(Cue.WITH)))) {
            return Optional.empty();
        }
        if (isFromUser) {
            return Optional.of(Direction.SENT);
        }
        boolean isVerb = sentence.select(Cue.SEND).stream()
                .anyMatch(word -> !word.is(Cue.NOUN)
                        || isOtherAgent
                        || sentence.select(Cue.I).stream().anyMatch(user -> user.position() < word.position()));
        boolean isNamedFirst = !sentence.has(Cue.I, Cue.MY)
                && !sentence.follows(person, Cue.TO)
                && sentence.select(Cue.SEND).stream().anyMatch(word -> sentence.follows(word, Cue.PERSON_NAME));
        if (sentence.has(Cue.GET, Cue.ME, Cue.POSSESSIVE, Cue.FROM)
                || sentence.follows(person, Cue.BY)
                || (isVerb && (isOtherAgent || isNamedFirst))) {
            return Optional.of(Direction.RECEIVED);
        }
        boolean isSent = isVerb || sentence.has(Cue.MAKE) || sentence.follows(person, Cue.TO);
        return isSent ? Optional.of(Direction.SENT) : Optional.empty();
    }
}
