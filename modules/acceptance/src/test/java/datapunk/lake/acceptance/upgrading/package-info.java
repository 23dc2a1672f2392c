/**
 * The data of earlier releases, and a newer PostgreSQL.
 *
 * <p>Tests {@code docs/operating/upgrading.md} and {@code docs/using/rereading.md}.
 */
@NullMarked
package datapunk.lake.acceptance.upgrading;

import org.jspecify.annotations.NullMarked;
