/**
 * Share links, privacy zones and the family map.
 *
 * <p>Tests {@code docs/using/sharing.md}.
 */
@NullMarked
package datapunk.lake.acceptance.sharing;

import org.jspecify.annotations.NullMarked;
