/** Point-in-time recovery on the command line. */
@NullMarked
package datapunk.lake.app.cli.recovery;

import org.jspecify.annotations.NullMarked;
