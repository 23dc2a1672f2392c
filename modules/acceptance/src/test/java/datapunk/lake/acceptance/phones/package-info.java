/**
 * Live data from tracking apps, and its way to subscribers.
 *
 * <p>Tests {@code docs/using/phones.md}.
 */
@NullMarked
package datapunk.lake.acceptance.phones;

import org.jspecify.annotations.NullMarked;
