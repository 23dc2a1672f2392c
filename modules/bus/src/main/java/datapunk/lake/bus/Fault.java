package datapunk.lake.bus;

/**
 * Why a call has no answer.
 *
 * @param category who can fix it
 * @param code stable kebab-case code
 * @param detail a sentence for the person who asked, saying what to do next
 * @param current for a conflict, the stored values as a JSON object; otherwise empty
 */
public record Fault(Category category, String code, String detail, String current) implements BusMessage {

    /** A fault that is no conflict. */
    public Fault(Category category, String code, String detail) {
        this(category, code, detail, "");
    }

    /** Who can fix a fault. */
    public enum Category {
        /** The person who asked, with another request. */
        USER,
        /** What was asked for does not exist. */
        MISSING,
        /** A bug in the lake. */
        LAKE,
        /** Too much at once; try again later. */
        CAPACITY,
        /** A server outside the process. */
        OUTSIDE
    }

    /** The request is invalid. */
    public static Fault user(String code, String detail) {
        return new Fault(Category.USER, code, detail);
    }

    /** There is no such thing. */
    public static Fault missing(String code, String detail) {
        return new Fault(Category.MISSING, code, detail);
    }

    /** A server outside the process does not answer as it should. */
    public static Fault outside(String code, String detail) {
        return new Fault(Category.OUTSIDE, code, detail);
    }

    /** This fault as an exception. */
    public FaultException exception() {
        return new FaultException(this);
    }
}
