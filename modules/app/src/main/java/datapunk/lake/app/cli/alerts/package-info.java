/** The {@code alerts} command. */
@NullMarked
package datapunk.lake.app.cli.alerts;

import org.jspecify.annotations.NullMarked;
