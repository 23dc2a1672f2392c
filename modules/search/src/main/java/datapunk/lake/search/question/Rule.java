package datapunk.lake.search.question;

/** The rules that decide the operation of a question, in the order of precedence. Each example is a test. */
public enum Rule {
    RELATED("how far did I cycle on days when I ran"),
    COMPARISON("did I cycle or drive more in 2022"),
    SUM_OF_MONEY("how much did I spend in Rome"),
    AVERAGE_AMOUNT("how much do I spend a month"),
    WHICH_PURCHASE("which hotel did we book in Rome"),
    NEXT("when is my next Spanish lesson"),
    FIRST_OR_LAST("when was I last in Rome"),
    USUAL_BEDTIME("when do I usually go to bed"),
    MOST_COMMON("on which weekday do I usually swim"),
    STATED_AVERAGE("my average sleep in May"),
    /** An average that only the words for an interval or a habit imply. */
    RATE("how often do I swim a month"),
    EXTREME_RECORD("my longest run"),
    EXTREME_DAY("when did I take the most photos"),
    BOTTOM_GROUPS("which month had the fewest runs"),
    TOP_GROUPS("which month had the most runs"),
    WHEREABOUTS("where was I yesterday"),
    CURRENT_HOME("where do I live"),
    HOMES("where did I live in 2019"),
    MEAN_READING("what did I weigh in May"),
    LATEST_READING("how much do I weigh"),
    TIMES_OF_DAY("when did I go to work yesterday"),
    WHICH_RECORDS("what did I watch yesterday"),
    /** "When" alone asks for the last time. */
    LATEST_DATE("when was I in Rome"),
    DIFFERENT_GROUPS("how many cities have I visited"),
    AMOUNT_FOR_EACH("days in each country"),
    WHICH_GROUPS("which countries have I been to"),
    /** The size of one record of several, which is taken to be the last. */
    ONE_RECORD("how long was my flight to Rome"),
    TYPICAL_RECORD("how long is my flight to Rome"),
    DAYS_BY_TOTAL("on how many days did I walk more than 10 km"),
    COUNT("how often did I go to the gym"),
    TOTAL("how far did I cycle in May");

    private final String example;

    Rule(String example) {
        this.example = example;
    }

    /** A question that this rule decides. */
    public String example() {
        return example;
    }
}
