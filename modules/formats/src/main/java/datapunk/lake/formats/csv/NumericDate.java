package datapunk.lake.formats.csv;

/**
 * The look of a date that consists of numbers and has no four-digit year in front.
 *
 * @param separator the character after its first number; 0 for six digits without one
 */
public record NumericDate(char separator, boolean yearMayBeFirst, boolean twelveHourClock) {}
