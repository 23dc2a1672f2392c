/** Generates and checks the documentation: {@code ./lake docs}. */
package datapunk.lake.app.docs;
