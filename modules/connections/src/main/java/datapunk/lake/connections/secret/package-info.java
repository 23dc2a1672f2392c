/** Encrypts the secrets that the lake needs to sign in to other servers. */
@NullMarked
package datapunk.lake.connections.secret;

import org.jspecify.annotations.NullMarked;
