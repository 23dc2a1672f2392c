/** What the tests of several features share: lakes, commands, browser tabs and generated files. */
@NullMarked
package datapunk.lake.acceptance.support;

import org.jspecify.annotations.NullMarked;
