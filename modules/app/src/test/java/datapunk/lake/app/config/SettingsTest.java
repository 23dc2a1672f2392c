package datapunk.lake.app.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.servers.Shell;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every setting takes effect, is reported, or is refused. */
class SettingsTest {
    @TempDir
    Path home;

    private final List<String> notices = new ArrayList<>();
    private final Map<String, String> variables = new HashMap<>();

    private LakeConfig read(String text) throws IOException {
        return read(text, StandardCharsets.UTF_8);
    }

    private LakeConfig read(String text, Charset charset) throws IOException {
        Files.writeString(home.resolve("my.properties"), text.replace("⏎", "\r\n"), charset);
        variables.put("HOME", home.toString());
        variables.putIfAbsent("LAKE_CONFIG", "~/my.properties");
        variables.putIfAbsent("LAKE_DATA", "~/lake");
        return LakeConfig.read(variables, notices::add);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "~/Backups|Backups",
                "~|.",
                "$HOME/Backups|Backups",
                "\"~/My Backups\"|My Backups",
                "'${HOME}/disk # 2'|disk # 2",
                "“~/Backups”|Backups",
                "copies|lake/copies",
                "a\\\\b\\:c|lake/a\\b:c",
                "~/Back\\⏎   ups|Backups"
            })
    void pathsAreReadAsPeopleWriteThem(String value, String expected) throws IOException {
        assertEquals(
                home.resolve(expected).normalize(),
                read("lake.backup.folder=" + value).backup().folder());
        assertEquals(List.of(), notices);
    }

    @Test
    void everyPathSettingKnowsTheHomeFolder() throws IOException {
        variables.put("LAKE_DATA", "");
        LakeConfig config = read("""
                lake.data=~/data
                lake.tls.certificate=~/cert.pem
                lake.tls.key="~/key.pem"
                lake.pubsub.subscription=projects/my-project/subscriptions/lake
                lake.pubsub.credentials=~/google.json
                lake.redis.url=rediss://cache
                lake.redis.ca=~/my ca.pem
                lake.port='8123'
                """);
        assertEquals(home.resolve("data"), config.data());
        assertEquals(home.resolve("cert.pem"), config.edge().tls().orElseThrow().certificate());
        assertEquals(home.resolve("key.pem"), config.edge().tls().orElseThrow().key());
        assertEquals(
                home.resolve("google.json"),
                config.live().pubSub().orElseThrow().credentials().orElseThrow());
        assertEquals(8123, config.port());
        String missing = assertThrows(ConfigException.class, () -> ServerUrls.check(config, notices::add))
                .getMessage();
        assertTrue(missing.contains(home.resolve("my ca.pem").toString()), missing);
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,true", "UTF-16LE,true", "UTF-16BE,true", "UTF-16LE,false", "UTF-16BE,false"})
    void theEncodingsOfWindowsEditorsAreRead(String charset, boolean mark) throws IOException {
        LakeConfig config = read(
                (mark ? "\ufeff" : "") + "# My settings⏎lake.backup.keep=3⏎lake.backup.folder=Bücher⏎",
                Charset.forName(charset));
        assertEquals(3, config.backup().retention().days());
        assertTrue(config.backup().folder().toString().endsWith("cher"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "lake.backup.folder=D:\\new\\backups|single backslash",
                "lake.backup.folder=C:\\users\\me|single backslash",
                "lake.backup.folder=copies\\⏎lake.port=1|single backslash",
                "lake.backup.folder=D:\\\\backups|Windows path",
                "lake.backup.folder=D:/backups|Windows path",
                "lake.backup.folder=%USERPROFILE%/b|Windows path",
                "lake.backup.folder=~nora/b|full path",
                "lake.backup.folder=/media/$USER/b|full path",
                "lake.backup.folder=\"/mnt/b|quote",
                "lake.backup.folder=/mnt/b # the USB disk|comment"
            })
    void aValueThatWouldBeMisreadIsRefusedByName(String line, String advice) {
        String said = assertThrows(ConfigException.class, () -> read(line)).getMessage();
        assertTrue(said.startsWith("lake.backup.folder") && said.contains(advice), said);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "lake.port=1⏎⏎lake.port=2|line 3 is used, and line 1 has no effect",
                "lake.data=elsewhere|lake.data in",
                "lake.mqtt.client.topics=zigbee/#|without lake.mqtt.client.url",
                "lake.mqtt.client.ca=ca.pem|without lake.mqtt.client.url",
                "lake.mqtt.client.id=attic|without lake.mqtt.client.url or lake.mqtt.out",
                "lake.pubsub.credentials=key.json|without lake.pubsub.subscription",
                "lake.redis.ca=ca.pem|without lake.redis.url",
                "lake.redis.url=redis://:secret@cache?pool=3|\"pool\" in lake.redis.url",
                "lake.database.url=postgres://me:secret@db?pool=3|\"pool\" in lake.database.url",
                "lake.cache.warming=false⏎lake.cache.tiles.warming=true|while lake.cache.warming is false"
            })
    void aSettingWithoutEffectIsReported(String text, String expected) throws IOException {
        ServerUrls.check(read(text), notices::add);
        assertEquals(1, notices.size(), notices::toString);
        assertTrue(notices.getFirst().contains(expected), notices::toString);
        assertFalse(notices.getFirst().contains("secret"));
    }

    @ParameterizedTest
    @CsvSource({
        "rediss://:secret@cache?ssl_cert_reqs=none, ssl_cert_reqs",
        "redis://:secret@cache?tls=true, rediss://",
        "redis://:secret@cache?ssl_ca_certs=ca.pem, rediss://",
        "rediss://:secret@cache?ssl_keyfile=key.pem, both",
        "redis://:sec ret@cache, must look like"
    })
    void aRedisUrlWhoseSecurityCannotBeHonouredIsRefused(String url, String advice) throws IOException {
        LakeConfig config = read("lake.redis.url=" + url);
        String said = assertThrows(ConfigException.class, () -> ServerUrls.check(config, notices::add))
                .getMessage();
        assertTrue(said.contains(advice) && !said.contains("secret"), said);
    }

    @Test
    void misspeltVariablesAndOverriddenLinesAreReported() throws IOException {
        variables.putAll(Map.of("LAKE_DATABSE_URL", "x", "lake_host", "y", "LAKE_HEAP", "1g", "LAKE_PORT", "2"));
        assertEquals(2, read("lake.port=1").port());
        assertEquals(3, notices.size(), notices::toString);
        assertTrue(notices.get(0).endsWith("Did you mean LAKE_DATABASE_URL?"), notices::toString);
        assertTrue(notices.get(1).endsWith("Did you mean LAKE_HOST?"), notices::toString);
        assertTrue(notices.get(2).endsWith("because the environment sets it too."), notices::toString);
    }

    @Test
    void aConfigurationFileThatDoesNotExistIsRefused() {
        variables.put("LAKE_CONFIG", "~/absent.properties");
        String said = assertThrows(ConfigException.class, () -> read("")).getMessage();
        assertEquals("LAKE_CONFIG points to " + home.resolve("absent.properties") + ", which does not exist.", said);
    }

    @Test
    void anEmptyValueDoesNotSwitchOffTheKeepingOfOriginals() throws IOException {
        assertTrue(read("lake.originals.keep=").keepOriginals());
    }

    @Test
    void theDefaultsOfTheBundledFileGiveNoNotice() throws IOException {
        String bundled = Files.readString(Path.of("../../config/lake.properties"));
        variables.put("LAKE_DATA", "data");
        read(bundled.replaceAll("(?m)^#(lake\\.)", "$1"));
        assertEquals(List.of(), notices);
    }

    /** Takes the settings from the documented file, so that a new flag or keyword is covered too. */
    @Test
    void flagsAndKeywordsAreReadInAnyCase() throws IOException {
        String words = Pattern.compile("(?m)^#(lake\\.(?!data=)[\\w.]+=[A-Za-z]+)$")
                        .matcher(Files.readString(Path.of("../../config/lake.properties")))
                        .results()
                        .map(line -> line.group(1).replace("=true", "=false").replace("=text", "=json"))
                        .collect(Collectors.joining("\n"))
                + "\nlake.limit.key=off\n";
        assertTrue(words.contains("lake.secrets.mask=false") && words.contains("lake.cache.tiles.policy="), words);
        LakeConfig expected = read(words);
        variables.put("LAKE_SECRETS_MASK", "False");
        for (UnaryOperator<String> spelling : List.<UnaryOperator<String>>of(
                text -> text.toUpperCase(Locale.ROOT), text -> text.toLowerCase(Locale.ROOT))) {
            LakeConfig found =
                    read(Pattern.compile("=.*").matcher(words).replaceAll(value -> spelling.apply(value.group())));
            assertFalse(found.maskSecrets());
            assertEquals(expected.cache(), found.cache());
            assertEquals(expected.edge().limits(), found.edge().limits());
            assertEquals(expected.monitoring(), found.monitoring());
        }
        assertEquals(List.of(), notices);
        assertEquals("TRUE", read("lake.search.model=TRUE").search().model(), "other values keep their case");
        assertThrows(ConfigException.class, () -> read("lake.traces=Maybe"));
    }

    /** Runs the real launcher in a copy of the project whose jar only points at the classes under test. */
    @Test
    void theLauncherLetsTheFileChooseTheDataFolder() throws IOException {
        Path program = Files.createDirectories(home.resolve("program"));
        Path jar =
                Files.createDirectories(program.resolve("modules/app/target")).resolve("lake.jar");
        Files.copy(Path.of("../../lake"), program.resolve("lake"));
        Files.copy(Path.of("serve.sh"), program.resolve("modules/app/serve.sh"));
        Files.copy(Path.of("aot.sh"), program.resolve("modules/app/aot.sh"));
        Files.copy(Path.of("checkout.sh"), program.resolve("modules/app/checkout.sh"));
        Files.writeString(
                Files.createDirectory(program.resolve("config")).resolve("lake.properties"),
                "\ufefflake.data=my-lake\r\nlake.database.url=postgresql://db?sslcrl=x\r\n",
                StandardCharsets.UTF_16LE);
        var manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Main-Class", "datapunk.lake.app.Main");
        manifest.getMainAttributes()
                .putValue(
                        "Class-Path",
                        Arrays.stream(System.getProperty("java.class.path").split(":", -1))
                                .map(entry -> Path.of(entry).toUri().toString())
                                .collect(Collectors.joining(" ")));
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();

        String java = "LAKE_JAVA=" + System.getProperty("java.home");
        Shell.Result run =
                Shell.run("env", java, "sh", "-x", program.resolve("lake").toString(), "service", "run");
        Path data = program.toRealPath().resolve("my-lake");
        assertTrue(run.output().contains("sslcrl") && Files.isDirectory(data.resolve("logs")), run::output);
        assertTrue(run.output().contains(data + "/run/"), "the launcher looks there whether the lake has crashed");
        assertFalse(Files.exists(program.resolve("data")));
    }
}
