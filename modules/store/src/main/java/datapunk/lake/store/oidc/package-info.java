/** The OpenID Connect identities that are linked to accounts. */
@NullMarked
package datapunk.lake.store.oidc;

import org.jspecify.annotations.NullMarked;
