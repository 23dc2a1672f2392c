package datapunk.lake.search.question;

/** What a phrase says about a question, other than naming a subject, measure, group or condition. */
public enum Cue {
    I,
    MY,
    ME,
    POSSESSIVE,
    /** An auxiliary verb of the past, or a German verb that its agent follows. */
    PAST,
    /** The verb can only be about the past, unlike "have". */
    OVER,
    PRESENT,
    /** The present tense of what somebody usually does. */
    HABIT,
    WHAT,
    WHERE,
    WHEN,
    WHO,
    HOW_MANY,
    HOW_MUCH,
    HOW_OFTEN,
    HOW_LONG,
    /** "How" alone, which asks for a manner. */
    HOW,
    /** The question asks for a time of day. */
    CLOCK,
    TOTAL,
    AVERAGE,
    /** A word for an average that can also ask for the most common case. */
    USUALLY,
    FIRST,
    LAST,
    /** "Start", which means the first time unless a time of day goes with it. */
    START,
    /** "Recently" or "at the start of", which pick a record but are no period for an amount. */
    VAGUE,
    NEXT,
    /** Any superlative. */
    MOST,
    /** A superlative that names no quantity, such as "best". */
    TOP,
    /** A superlative of length, also "shortest". */
    LONGEST,
    /** The superlative asks for the lower end. */
    LEAST,
    /** Any comparative. */
    MORE,
    OR,
    THAN,
    VERSUS,
    COMPARE,
    AND,
    NOT,
    EACH,
    /** The grouping by mode or by sport, whichever the subject has. */
    TYPE,
    DIFFERENT,
    /** A word for a single record, such as "flight". */
    NOUN,
    PLURAL,
    /** A kind of place stands for all such places, but is typed as one. */
    SINGULAR,
    NIGHT,
    LAST_NIGHT,
    WEEKEND,
    BEDTIME,
    /** The limits of an amount apply to the total of each day. */
    DAILY_TOTAL,
    /** A measure that names no unit, such as "time". */
    SIZE,
    IN,
    TO,
    FROM,
    WITH,
    BY,
    FOR,
    DO,
    MAKE,
    GO,
    SPEND,
    TRAVEL,
    /** By bicycle, unless another vehicle is named. */
    RIDE,
    /** By a vehicle that must be named. */
    VEHICLE,
    /** Walking, if steps or a distance are asked for. */
    ON_FOOT,
    SEND,
    WRITE,
    GET,
    HEAR,
    SEE,
    /** A video may have been watched or recorded. */
    VIDEO,
    BURN,
    /** Calories, without a word that says whether they were burned or eaten. */
    MAY_BE_FOOD,
    /** The word is about the calendar itself, unlike "appointment". */
    CALENDAR,
    /** Contact in both directions. */
    MUTUAL,
    /** Spending money or paying, as a verb or noun. Only the vocabulary of money has this and the next cues. */
    PAY,
    /** A price. */
    COST,
    BUY,
    BOOK,
    /** The grouping by counterparty or seller. */
    SELLER,
    /** A kind of goods or a part of a receipt, by which no payment or purchase is sorted. */
    CATEGORY,

    HOME,
    WORK,
    ABROAD,
    PLACE_NAME,
    /** The place is a town, region or country. */
    AREA,
    PERSON_NAME,
    ARTIST_NAME,
    TRACK_NAME,
    /** Words of a title, whose phrase also has the subject. */
    TITLE_NAME,
    /** A kind of place that is asked for, as in "which museums". */
    PLACE_KIND,
    /** A greeting or request, which may only stand before the question. */
    OPENING,
    /** "In one go", which only makes sense of a limit or of the longest record. */
    AT_ONCE,
    /** Words that are known singly, but together ask for something else. */
    REFUSED,
    /** A real word without a meaning here, which is so near to a phrase that it would be taken for a typo. */
    OTHER_WORD;

    static final Cue[] QUESTION_WORDS = {WHAT, WHERE, WHEN, WHO, HOW_MANY, HOW_MUCH, HOW_OFTEN, HOW_LONG, HOW};

    /** The words between the sides of a comparison. */
    static final Cue[] CONNECTORS = {OR, THAN, VERSUS};
}
