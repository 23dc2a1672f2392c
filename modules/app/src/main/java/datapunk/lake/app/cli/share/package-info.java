/** The commands for share links and privacy zones. */
@NullMarked
package datapunk.lake.app.cli.share;

import org.jspecify.annotations.NullMarked;
