/** Tests of the built jar, the release archive and the container configuration. */
package datapunk.lake.bench.install;
