/**
 * The web interface as a whole: navigation, phones, street maps and a slow server.
 *
 * <p>Tests {@code docs/using/web-interface.md}.
 */
@NullMarked
package datapunk.lake.acceptance.pages;

import org.jspecify.annotations.NullMarked;
