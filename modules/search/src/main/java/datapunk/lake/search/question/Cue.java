package datapunk.lake.search.question;

/** What a phrase says about a question, other than naming a subject, measure, group or condition. */
public enum Cue {
    I,
    MY,
    ME,
    POSSESSIVE,
    /** An auxiliary verb of the past, or a German verb that its agent follows. */
    PAST,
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
    TOTAL,
    AVERAGE,
    FIRST,
    LAST,
    /** Any superlative. */
    MOST,
    /** A superlative that names no quantity, such as "best". */
    TOP,
    LONGEST,
    EACH,
    DIFFERENT,
    /** A word for a single record, such as "flight". */
    NOUN,
    PLURAL,
    NIGHT,
    LAST_NIGHT,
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
    /** Contact in both directions. */
    MUTUAL,
    HOME,
    WORK,
    ABROAD,
    PLACE_NAME,
    /** The place is a town, region or country. */
    AREA,
    PERSON_NAME,
    ARTIST_NAME,
    TRACK_NAME,
    /** Words that are known singly, but together ask for something else. */
    REFUSED
}
