package datapunk.lake.sample.everyday.files;

import datapunk.lake.sample.life.Address;
import datapunk.lake.sample.life.Episode.Trip;
import datapunk.lake.sample.picture.Landscape;
import datapunk.lake.sample.picture.Scenery;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** Something that leaves a record beside positions. Times are in seconds since 1970, UTC. */
public sealed interface Thing {
    /** When it happened. */
    long second();

    /**
     * A photo; the position in degrees, the altitude in metres.
     *
     * @param people who can be seen on it
     * @param description what the person wrote under it, or empty
     */
    record Photo(
            long second,
            double lat,
            double lon,
            double altitude,
            List<String> people,
            String description,
            Scenery scenery)
            implements Thing {
        byte[] draw() {
            return Landscape.png(second, lon, scenery, people.size());
        }
    }

    /**
     * A mail.
     *
     * @param from name and address of the sender
     * @param labels as Gmail lists them
     * @param conversation time of the first mail of the conversation
     */
    record Mail(long second, String from, String to, String subject, String text, String labels, long conversation)
            implements Thing {
        /** Returns the sender's name. */
        public String findSenderName() {
            return AddressBook.name(from);
        }
    }

    /**
     * A message or a call.
     *
     * @param sender the full name, also of a caller
     * @param place where the person is, for a picture or a shared location
     */
    record Chat(long second, Conversation conversation, String sender, Type type, String text, Address place)
            implements Thing {
        /** What was sent. */
        public enum Type {
            TEXT,
            PHOTO,
            LOCATION,
            CALL,
            MISSED
        }

        /** How long it takes: between one and twenty minutes for a call that was answered. */
        public long seconds() {
            return type == Type.CALL ? 60 + second % 1140 : 0;
        }

        boolean isOwn() {
            return sender.equals(Conversation.OWNER);
        }
    }

    /** The schema.org JSON-LD of the mail of the same second, which describes a booking or an order. */
    record Markup(long second, String json) implements Thing {}

    /**
     * An entry of the bank account.
     *
     * @param euros what was spent, or negative for money that came in
     * @param original the price in another currency, if it had one
     */
    record Payment(
            long second, Method method, String counterparty, String purpose, BigDecimal euros, Optional<Price> original)
            implements Thing {
        /** How it was paid. */
        public enum Method {
            CARD,
            DIRECT_DEBIT,
            TRANSFER
        }

        /** An amount with its ISO 4217 code. */
        public record Price(BigDecimal amount, String currency) {}

        /** Returns a payment by card in euros. */
        public static Payment byCard(long second, String counterparty, String purpose, BigDecimal euros) {
            return new Payment(second, Method.CARD, counterparty, purpose, euros, Optional.empty());
        }
    }

    /** A note; lines that begin with "- " are a list. */
    record Note(long second, String title, List<String> lines) implements Thing {}

    /**
     * An appointment.
     *
     * @param place where it is, or empty
     * @param rule by which it is repeated (RFC 5545), or empty
     */
    record Appointment(long second, long end, String title, String text, String place, String rule) implements Thing {}

    /**
     * Whole days in the calendar.
     *
     * @param until the day after the last one
     * @param rule by which they are repeated (RFC 5545), or empty
     */
    record WholeDays(LocalDate from, LocalDate until, String title, String text, String rule) implements Thing {
        @Override
        public long second() {
            return from.toEpochDay() * 86_400;
        }
    }

    /** A film that was watched, or a song that was heard. @param by who made it */
    record Played(long second, String title, String by, boolean isSong) implements Thing {}

    /** A song on Spotify. */
    record Song(long second, int seconds, String title, String artist, String album) implements Thing {}

    /** A film or an episode on Netflix. */
    record Film(long second, int seconds, String title) implements Thing {}

    /** A post on X. */
    record Post(long second, String text) implements Thing {}

    /** A question to a search engine. */
    record Search(long second, String words) implements Thing {}

    /** A visit to a web page. */
    record PageVisit(long second, String title, String address) implements Thing {}

    /** A run or a ride that a watch recorded. */
    record Workout(Trip trip) implements Thing {
        @Override
        public long second() {
            return trip.start();
        }
    }

    /**
     * A PDF, such as a ticket or a contract.
     *
     * @param name of the file; with its folder in Drive, unless it is attached
     * @param isAttached whether it is attached to the mail of the same second
     */
    record Paper(long second, String name, String text, boolean isAttached) implements Thing {}

    /** Steps in a quarter of an hour. @param metres the way on foot @param minutes in which the person moved */
    record Steps(long second, int count, int metres, int minutes) implements Thing {}
}
