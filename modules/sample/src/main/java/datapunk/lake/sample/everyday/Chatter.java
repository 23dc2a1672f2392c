package datapunk.lake.sample.everyday;

import datapunk.lake.sample.everyday.Phrases.Occasion;
import datapunk.lake.sample.everyday.files.Conversation;
import datapunk.lake.sample.everyday.files.Thing;
import datapunk.lake.sample.everyday.files.Thing.Chat;
import datapunk.lake.sample.life.Address;
import datapunk.lake.sample.life.Episode.Stay;
import datapunk.lake.sample.life.SamplePeriod;
import datapunk.lake.sample.life.SeededRandom;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/** Messages and calls of the last year: before visits, during errands, on days out and on Sunday evenings. */
final class Chatter implements Habit {
    private static final int HOUR = 3600;
    private static final double DAY_OUT = 15_000;

    private final Phrases phrases;
    private final LocalDate firstDay;

    Chatter(Phrases phrases, SamplePeriod period) {
        this.phrases = phrases;
        this.firstDay = period.findStartOfLastMonths(12);
    }

    @Override
    public void follow(Day day, SeededRandom random, Consumer<Thing> things) {
        if (day.date().isBefore(firstDay)) {
            return;
        }
        for (Stay stay : day.stays()) {
            around(day, stay, random, things);
        }
        Occasion occasion = new Occasion(day.date(), random);
        long evening = Clocks.second(day.home(), day.date(), random.between(19.0, 20.0));
        if (day.date().getDayOfWeek() == DayOfWeek.SUNDAY && day.isAtHome(evening) && random.chance(0.4)) {
            phrases.any("chat on Sunday", occasion).ifPresent(parts -> say(parts, evening, day.home(), random, things));
        }
        phrases.any("chat " + day.date().toString().substring(5), occasion)
                .ifPresent(parts -> say(parts, Clocks.second(day.home(), day.date(), 8.1), day.home(), random, things));
    }

    private void around(Day day, Stay stay, SeededRandom random, Consumer<Thing> things) {
        Address place = stay.address();
        String name = place.name();
        Occasion occasion = new Occasion(
                day.date(),
                random,
                Map.of(
                        "time",
                        Clocks.words(place, stay.start()),
                        "meal",
                        Clocks.meal(place, stay.start()),
                        "place",
                        name));
        if (random.chance(0.2)) {
            long start = stay.start() - random.between(HOUR * 3 / 2, 3 * HOUR);
            phrases.next("chat before " + name, occasion).ifPresent(parts -> say(parts, start, place, random, things));
        }
        boolean isAway = phrases.has("photo " + name)
                && !phrases.has("people " + name)
                && day.home().metresTo(place) > DAY_OUT;
        if (stay.end() - stay.start() > HOUR / 2 && random.chance(isAway ? 0.1 : name.equals("Work") ? 0.04 : 0.15)) {
            long start = stay.start() + random.between(60, (int) (stay.end() - stay.start()) / 3);
            phrases.next(isAway ? "chat away" : "chat at " + name, occasion)
                    .ifPresent(parts -> say(parts, start, place, random, things));
        }
    }

    /** Passes on a dialogue, whose parts are its conversation and then each message as "sender: text". */
    private void say(List<String> parts, long start, Address place, SeededRandom random, Consumer<Thing> things) {
        Conversation conversation = Conversation.valueOf(parts.getFirst().toUpperCase(Locale.ROOT));
        long second = start;
        for (String part : parts.subList(1, parts.size())) {
            String[] message = part.split(": ", 2);
            int mark = message[1].startsWith("<") ? message[1].indexOf('>') : -1;
            Chat.Type type = mark < 0
                    ? Chat.Type.TEXT
                    : Chat.Type.valueOf(message[1].substring(1, mark).toUpperCase(Locale.ROOT));
            Chat chat = new Chat(
                    second,
                    conversation,
                    fullName(message[0]),
                    type,
                    message[1].substring(mark + 1).strip(),
                    place);
            things.accept(chat);
            second += chat.seconds() + random.between(20, 240);
        }
    }

    private String fullName(String name) {
        if (Conversation.OWNER.startsWith(name)) {
            return Conversation.OWNER;
        }
        String mailbox = phrases.all(name).getFirst().getFirst();
        return mailbox.substring(0, mailbox.indexOf(" <"));
    }
}
