/**
 * Members of a household, and signing in.
 *
 * <p>Tests {@code docs/operating/accounts.md} and {@code docs/operating/sign-in.md}.
 */
@NullMarked
package datapunk.lake.acceptance.accounts;

import org.jspecify.annotations.NullMarked;
