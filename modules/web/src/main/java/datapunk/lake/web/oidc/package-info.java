/** Sign-in through an OpenID Connect provider, with the authorization code flow. */
@NullMarked
package datapunk.lake.web.oidc;

import org.jspecify.annotations.NullMarked;
