/** The lake as a service of systemd. */
@NullMarked
package datapunk.lake.app.cli.service;

import org.jspecify.annotations.NullMarked;
