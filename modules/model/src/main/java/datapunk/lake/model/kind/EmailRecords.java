package datapunk.lake.model.kind;

import datapunk.lake.model.Feed;

/**
 * Names the feeds of the bookings and orders that are read from emails. These records are hidden, deleted, left out and
 * removed with their email.
 */
public final class EmailRecords {
    /** The feed of the bookings in markup and in attached passes. */
    public static final Feed BOOKINGS = new Feed("mail.bookings", Feed.Precision.SECOND, false);

    /** The feed of the orders in markup. */
    public static final Feed ORDERS = new Feed("mail.orders", Feed.Precision.SECOND, false);

    /** The attribute with the public ID of the email. */
    public static final String ATTRIBUTE = "email";

    private EmailRecords() {}

    /** Whether the records of a feed come from emails. */
    public static boolean include(Feed feed) {
        return feed.name().equals(BOOKINGS.name()) || feed.name().equals(ORDERS.name());
    }
}
