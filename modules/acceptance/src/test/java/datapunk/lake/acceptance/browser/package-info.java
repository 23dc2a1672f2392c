/** Tests of the page in a real browser with a real lake. */
@NullMarked
package datapunk.lake.acceptance.browser;

import org.jspecify.annotations.NullMarked;
