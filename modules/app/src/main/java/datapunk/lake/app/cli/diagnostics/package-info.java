/** The {@code logs} and {@code profile} commands. */
@NullMarked
package datapunk.lake.app.cli.diagnostics;

import org.jspecify.annotations.NullMarked;
