/**
 * Starting and restarting, several processes, external servers and object storage.
 *
 * <p>Tests {@code docs/operating/install.md}, {@code docs/operating/settings.md},
 * {@code docs/operating/troubleshooting.md}, {@code docs/operating/external-servers.md} and
 * {@code docs/operating/object-storage.md}.
 */
@NullMarked
package datapunk.lake.acceptance.servers;

import org.jspecify.annotations.NullMarked;
