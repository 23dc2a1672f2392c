package datapunk.lake.app.output;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class TerminalTest {
    @Test
    void importedTextCannotControlTheTerminal() {
        var bytes = new ByteArrayOutputStream();
        String name = "Café\033[31m\007\r\n" + (char) 0x9b + "2J" + (char) 0x202e + "東京";
        new Terminal(new PrintStream(bytes, true, StandardCharsets.UTF_8), true).say(name);
        assertEquals("Café?[31m????2J?東京" + System.lineSeparator(), bytes.toString(StandardCharsets.UTF_8));
    }
}
