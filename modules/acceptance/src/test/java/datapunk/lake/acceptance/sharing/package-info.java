/**
 * Share links, privacy zones and the family map.
 *
 * <p>Tests {@code docs/using/sharing.md}, {@code docs/using/private-places.md} and {@code docs/using/family.md}.
 */
@NullMarked
package datapunk.lake.acceptance.sharing;

import org.jspecify.annotations.NullMarked;
