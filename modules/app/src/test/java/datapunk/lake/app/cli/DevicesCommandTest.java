package datapunk.lake.app.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class DevicesCommandTest {
    @ParameterizedTest
    @ValueSource(strings = {"forget phone 2026-03-31", "remove phone --forget"})
    void nothingIsDeletedWithoutAYes(String words) {
        var said = new StringBuilder();
        new CommandLine(new DevicesCommand())
                .setExecutionExceptionHandler((refused, _, _) -> {
                    said.append(refused.getMessage());
                    return 1;
                })
                .execute(words.split(" "));
        assertTrue(said.toString().endsWith("Add --yes to confirm."), said.toString());
    }
}
