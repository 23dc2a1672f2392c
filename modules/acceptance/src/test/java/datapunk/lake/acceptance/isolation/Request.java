package datapunk.lake.acceptance.isolation;

import java.util.HashMap;
import java.util.Map;

/**
 * A request whose texts may have placeholders. {@link Account#fill} replaces them with the values of the account whose
 * data is meant, except for {@code {credential}}, which belongs to the sender.
 *
 * @param line the method and the URL, such as {@code GET /api/places/{place}}
 * @param body with single quotes in place of double quotes
 * @param credential the name of the sender's value that authorises it
 */
record Request(String line, String body, String credential, Map<String, String> headers) {
    static final String CREDENTIAL = "{credential}";

    /** A request without a body, with the sender's access token. */
    static Request of(String line) {
        return of(line, "");
    }

    /** A request with the sender's access token. */
    static Request of(String line, String body) {
        return new Request(line, body, "token", Map.of());
    }

    /** The same request with another credential. It is a bearer token unless the request has its placeholder. */
    Request using(String name) {
        return new Request(line, body, name, headers);
    }

    Request withHeader(String name, String value) {
        var more = new HashMap<>(headers);
        more.put(name, value);
        return new Request(line, body, credential, more);
    }

    /** The request that names the data of this account. */
    Request about(Account holder) {
        return new Request(holder.fill(line), holder.fill(body), credential, headers);
    }
}
