/** Sign-in with a name and a password: hashing, limits and routes. */
@NullMarked
package datapunk.lake.web.password;

import org.jspecify.annotations.NullMarked;
