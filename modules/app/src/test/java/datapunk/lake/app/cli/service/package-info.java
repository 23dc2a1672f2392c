/** Tests of the service. */
@NullMarked
package datapunk.lake.app.cli.service;

import org.jspecify.annotations.NullMarked;
