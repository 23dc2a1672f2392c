/**
 * Listening, viewing, browsing and posts.
 *
 * <p>Tests {@code docs/using/activity.md}.
 */
@NullMarked
package datapunk.lake.acceptance.activity;

import org.jspecify.annotations.NullMarked;
