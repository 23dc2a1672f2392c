/**
 * The audit log, private files, TLS and rate limits.
 *
 * <p>Tests {@code docs/operating/security.md}, {@code docs/operating/https.md},
 * {@code docs/operating/keys.md}, {@code docs/operating/audit-log.md} and {@code docs/operating/remote-access.md}.
 */
@NullMarked
package datapunk.lake.acceptance.security;

import org.jspecify.annotations.NullMarked;
