/** The {@code index} command. */
@NullMarked
package datapunk.lake.app.cli.index;

import org.jspecify.annotations.NullMarked;
