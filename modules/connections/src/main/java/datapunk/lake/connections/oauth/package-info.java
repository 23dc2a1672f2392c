/** Signs in to Microsoft with the device code flow, and keeps the tokens valid. */
@NullMarked
package datapunk.lake.connections.oauth;

import org.jspecify.annotations.NullMarked;
