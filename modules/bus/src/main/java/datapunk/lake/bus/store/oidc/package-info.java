/** Calls about the OpenID Connect identities that are linked to accounts. */
@NullMarked
package datapunk.lake.bus.store.oidc;

import org.jspecify.annotations.NullMarked;
