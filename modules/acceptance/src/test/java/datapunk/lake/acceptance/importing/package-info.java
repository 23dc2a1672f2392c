/**
 * Imports, their reports and their undoing, also with bad input and crashes.
 *
 * <p>Tests {@code docs/using/importing.md}, {@code docs/using/sources.md} and {@code docs/using/moving-in.md}.
 */
@NullMarked
package datapunk.lake.acceptance.importing;

import org.jspecify.annotations.NullMarked;
