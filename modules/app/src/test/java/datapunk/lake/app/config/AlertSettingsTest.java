package datapunk.lake.app.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.alerts.AlertsConfig;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings of alert receivers. Nothing is contacted. */
class AlertSettingsTest {
    /** @param variables NAME=VALUE pairs without the prefix LAKE_ALERTS_, separated by spaces */
    private static AlertsConfig read(String variables) {
        Map<String, String> environment = Stream.of(variables.split(" "))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> "LAKE_ALERTS_" + pair[0], pair -> pair[1]));
        return AlertSettings.read(Settings.of(environment), Path.of("/nowhere"));
    }

    @Test
    void nothingIsConfiguredByDefault() {
        assertEquals(AlertsConfig.DEFAULT, AlertSettings.read(Settings.of(Map.of()), Path.of("")));
    }

    @Test
    void aConfigurationShowsOnlyItsServers() {
        AlertsConfig config = read("NTFY_URL=https://ntfy.test/sub/hush NTFY_TOKEN=tk_hush"
                + " EMAIL_SERVER=smtps://mail.test EMAIL_USER=ann EMAIL_PASSWORD=hush EMAIL_TO=ann@example.org"
                + " WEBHOOK_URL=http://ann:hush@hook.test:8123/hush?hush WEBHOOK_SECRET=whsec_" + "hush".repeat(8));
        assertEquals(
                "[https://ntfy.test, smtps://mail.test, http://hook.test:8123]",
                config.receivers().toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NTFY_URL=hush                                          | must be the URL of a topic
            NTFY_URL=https://ntfy.test                             | must be the URL of a topic
            NTFY_URL=https://ntfy.test/hush?auth=hush              | must be the URL of a topic
            NTFY_URL=https://a:hush@ntfy.test/t NTFY_TOKEN=hush    | cannot be combined
            NTFY_TOKEN=hush                                        | requires lake.alerts.ntfy.url
            WEBHOOK_URL=ftp://hook.test/hush                       | must be an http:// or https:// URL
            WEBHOOK_URL=http://hook.test:99999/hush                | must be an http:// or https:// URL
            WEBHOOK_URL=http://hook.test WEBHOOK_SECRET=whsec_hush | openssl rand -base64 32
            EMAIL_SERVER=smtp://mail.test                          | requires lake.alerts.email.to
            EMAIL_TO=a@b.test                                      | requires lake.alerts.email.server
            EMAIL_TO=a@b.test EMAIL_SERVER=mail.test:587           | must be smtp://HOST:587
            EMAIL_TO=a@b.test EMAIL_SERVER=smtp://a:hush@mail.test | have their own settings
            EMAIL_TO=a@b.test;c@d.test EMAIL_SERVER=smtp://m.test  | Invalid address "a@b.test;c@d.test"
            EMAIL_TO=a@b.test EMAIL_SERVER=smtp://m.test EMAIL_USER=a | requires lake.alerts.email.password
            EMAIL_TO=a@b.test EMAIL_SERVER=smtp+plain://m.test EMAIL_USER=a EMAIL_PASSWORD=hush | never sent unencrypted
            CA=missing.pem                                         | /nowhere/missing.pem
            """)
    void aMistakeIsExplainedWithoutRepeatingASecret(String variables, String expected) {
        String message = String.valueOf(
                assertThrows(ConfigException.class, () -> read(variables)).getMessage());
        assertTrue(message.contains(expected), message);
        assertFalse(message.contains("hush"), message);
    }
}
