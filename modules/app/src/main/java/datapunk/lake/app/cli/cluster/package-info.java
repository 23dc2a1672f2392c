/** The {@code cluster} command. */
@NullMarked
package datapunk.lake.app.cli.cluster;

import org.jspecify.annotations.NullMarked;
