package datapunk.lake.search.question;

/** The reasons for which a text is not taken as a question. The first that applies decides. Each example is a test. */
public enum Refusal {
    // The words.

    /** Also a text that is too long. */
    SEARCH_SYNTAX("longest run -Rome"),
    /** Its words are known singly, but together ask for something else. */
    MISLEADING_PHRASE("how many vacation days do I have"),
    UNKNOWN_WORD("how often did I run barefoot"),
    RECORD_FROM_CONTEXT("how far did I go on that run"),
    NAME_OR_MONTH("how many emails from Jan 2022"),
    TWO_PERIODS("km in 2019 in May 2022"),
    TWO_TIMES("where was I yesterday at 3pm at 5pm"),
    /** Two modes, sports, measures, groupings or names contradict each other. */
    TWO_OF_A_KIND("how many calls with Maja with Ole"),
    BIRTHDAY_UNKNOWN("where was I on Ole's birthday"),
    /** "And", "or" or "more" outside a comparison. */
    CONJUNCTION("did I run more"),

    // Comparisons.

    COMPARISON_WITHOUT_SIDES("did I run more in Rome than in 2021"),
    COMPARISON_OF_OTHER_OPERATION("my longest run 2021 vs 2022"),
    /** Nothing says that it is about the user's own records. */
    COMPARISON_OF_THINGS("train vs plane"),

    // The subject.

    DISTANCE_BETWEEN_PLACES("how far is Rome"),
    NO_SUBJECT("how many did I have"),
    TRAVEL_TIME_TO_PLACE("how long did I travel in Italy"),
    SIGHTS("which sites did I visit in Rome"),
    TWO_SUBJECTS("how many photos did I email"),
    SENDING_WITHOUT_CONTACT("how many photos did I send"),
    RECEIVING_WITHOUT_CONTACT("how many photos did I get"),
    /** The subject does not know who was there. */
    COMPANY_UNKNOWN("who did I run with"),
    NIGHT_WITHOUT_SLEEP("night train"),
    TRAVELLING_WITHOUT_MOTION("how many photos did I take travelling"),
    /** Photos and videos are only counted together. */
    VIDEOS_RECORDED("how many videos did I shoot"),
    FILMS_IN_GENERAL("what is the longest film"),
    MANNER("how did I sleep"),
    CALORIES_EATEN("how many calories did I have yesterday"),
    CATEGORY_OF_SPENDING("how much did I spend on groceries"),
    MONEY_RECEIVED("how much did Stadtwerke pay me"),
    PRICE_IN_GENERAL("how much does a hotel in Rome cost"),

    // The conditions.

    POSSESSIVE_WITHOUT_NAME("how long was the flight's duration"),
    /** The place is an origin or a topic, and not where the user was. */
    PLACE_IS_NOT_LOCATION("top artists from Italy"),
    TWO_PLACES("days in Rome at the gym"),
    CONTACT_WITHOUT_PARTNER("when did I last talk"),
    /** Only what another person did with the user is known. */
    CONTACT_OF_OTHERS("how many emails did Maja get"),
    HEARING_IS_NOT_CONTACT("when did I last hear Maja"),
    PARTNER_OF_OTHERS("who did Maja call most"),
    ON_BEHALF_OF_PERSON("how many calls did I make for Maja"),
    DOINGS_OF_OTHERS("how many photos did Maja take"),
    NEGATION_WITHOUT_DAYS("how often did I not go to the gym"),
    /** They are days without a device. */
    DAYS_WITHOUT_RECORDING("on how many days did I not sleep"),
    /** The negation may apply to only a part of the question. */
    NEGATION_OF_PART("days in Rome without photos"),
    AMOUNT_AT_ONCE("how many episodes did I watch in one sitting"),
    LIMIT_IN_OTHER_UNIT("how often was my weight over 10 km"),
    /** The limit may be meant for the total of a period. */
    LIMIT_OF_TOTAL("did I cycle more than 100 km in May"),

    // The operation.

    GENERAL_KNOWLEDGE("how long is a flight to Rome"),
    DEFINITION("what does heart rate mean"),
    /** The present tense asks for a plan or a timetable. */
    PLAN("when is my flight to Rome"),
    /** Money is spent on something that is no purchase or counterparty. */
    MONEY_SPENT("how much did I spend on swimming"),
    PRICE("how much was my swim"),
    /** A booking counts on its first day, and not on the day when it was made. */
    DAY_OF_BOOKING("when did I book the hotel in Rome"),
    /** Only the usual one is known. */
    BEDTIME("how often did I go to bed after 11pm"),
    FREQUENCY_OF_DAILY_VALUES("how often did I sleep"),
    END_OF_DAILY_VALUES("first steps"),
    END_WITH_OTHER_OPERATION("total of my first run"),
    VAGUE_PERIOD("how far did I run recently"),
    START_OF_APPOINTMENT("when does the meeting start"),
    END_OF_GROUP("where did I last run"),
    /** A first or last visit needs a place, and a word for being there. */
    END_WITHOUT_PLACE("first Rome 2022 month"),
    /** Only the stays that begin in the hours would be found. */
    STAY_DURING_HOURS("when was I last at work in the evening"),
    /** "First day" without a person is the name of something. */
    END_AS_NOUN("first day at work"),
    EVENTS_DURING_RECORD("what did I do last in Rome"),
    AVERAGE_WITH_OTHER_QUESTION("highest average steps"),
    RECORD_OF_EACH_GROUP("my longest run per year"),
    /** The run with the highest heart rate would be found. */
    OTHER_MEASURE_OF_LONGEST("heart rate of my longest run"),
    TOP_OF_EACH_GROUP("most steps each month"),
    BEST_WITHOUT_MEASURE("my best run"),
    MOST_WITHOUT_MEASURE("most runs"),
    TIME_OR_WEEKDAY("when do I run the most"),
    NUMBER_OF_REMOVALS("how often did I move house"),
    /** The past ones would be counted. */
    APPOINTMENTS_WITHOUT_PERIOD("how many appointments do I have"),
    CONTENT_OF_RECORD("what did I watch in Salt Roads"),
    /** The answer would have a date, but no time. */
    TIME_OF_DAY("what time did I last go to work"),
    DATE_OF_AMOUNT("when did I cycle km"),
    COUNT_OF_INTERVALS("how many months did I run"),
    EACH_WITHOUT_AMOUNT("run each month"),
    GROUP_WITHOUT_QUESTION("artists"),
    GROUP_WITHOUT_PAST("where do I swim"),
    /** Only the coming and the past birthdays are known, and no age. */
    DATE_OF_BIRTH("how many birthdays did Maja have"),
    /** A search for text, since nothing asks for a number. */
    KEYWORDS_ONLY("my photos"),
    EACH_WITHOUT_GROUP("how far did I run each"),
    SUM_WITHOUT_PLACE("how long did I stay");

    private final String example;

    Refusal(String example) {
        this.example = example;
    }

    /** A text that is refused for this reason. */
    public String example() {
        return example;
    }

    /** Ends the parsing of a question for this reason, if a condition holds. */
    void applyIf(boolean condition) {
        if (condition) {
            throw new RefusalException(this);
        }
    }
}
