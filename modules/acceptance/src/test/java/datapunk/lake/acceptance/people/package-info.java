/**
 * Contacts, and one person across all sources.
 *
 * <p>Tests {@code docs/using/people.md}.
 */
@NullMarked
package datapunk.lake.acceptance.people;

import org.jspecify.annotations.NullMarked;
