package datapunk.lake.formats;

import java.util.Locale;

/** What a column of a bank statement can mean. */
public enum ColumnRole {
    /** The booking day. */
    BOOKED,
    /** When the person paid. */
    PAID,
    /** The time of day, if it has a column of its own. */
    TIME,
    /** The zone of that time. */
    ZONE,
    /** The amount, which is negative if the money left the account. */
    AMOUNT,
    /** Money that left the account. */
    DEBIT,
    /** Money that entered the account. */
    CREDIT,
    /** Whether an amount without a sign is a debit or a credit. */
    SIGN,
    /** A fee that is subtracted from the amount. */
    FEE,
    /** The currency of the amount. */
    CURRENCY,
    /** Who was paid, or who paid. */
    COUNTERPARTY,
    /** Who paid, in a table that has a column for each side. */
    PAYER,
    /** The purpose. It may have several columns. */
    TEXT,
    /** The bank's word for the type of payment. */
    TYPE,
    /** Whether it is booked, pending or declined. */
    STATUS,
    /** An ID that is the same in every export. */
    ID,
    /** The number or name of the user's account. */
    ACCOUNT,
    /** The balance after the payment. */
    BALANCE,
    /** The amount before the bank converted it. */
    ORIGINAL_AMOUNT,
    /** The currency of that amount. */
    ORIGINAL_CURRENCY;

    /** Its name in the option {@code columns}, such as {@code original-amount}. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
