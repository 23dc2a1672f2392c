/** Writes Outlook's files for tests and benchmarks, because no public mailbox may be part of the project. */
@NullMarked
package datapunk.lake.testkit.outlook;

import org.jspecify.annotations.NullMarked;
