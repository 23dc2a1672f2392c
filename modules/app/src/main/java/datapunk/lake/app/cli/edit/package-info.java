/** The commands that correct the timeline. */
@NullMarked
package datapunk.lake.app.cli.edit;

import org.jspecify.annotations.NullMarked;
