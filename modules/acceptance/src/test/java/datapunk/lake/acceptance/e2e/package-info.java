/** End-to-end tests: real files, real servers, and real processes that are killed. */
@NullMarked
package datapunk.lake.acceptance.e2e;

import org.jspecify.annotations.NullMarked;
