package datapunk.lake.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.formats.live.MessageReader;
import datapunk.lake.formats.overland.OverlandReader;
import datapunk.lake.formats.owntracks.OwnTracksJsonReader;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Message;
import datapunk.lake.model.live.MessageSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Real bodies of OwnTracks and Overland state the same positions as a message and as a file. */
class MessagesGolden {
    @Test
    void aRealBodyGivesWhatItsImportGives() throws IOException {
        Optional<Path> folder = FormatFixtures.folder();
        assumeTrue(folder.isPresent(), "no fixtures");
        Map<String, FormatReader> readers =
                Map.of("owntracks-json", new OwnTracksJsonReader(), "overland-json", new OverlandReader());
        for (FormatFixtures.Fixture fixture : FormatFixtures.in(folder.get())) {
            FormatReader reader = readers.get(fixture.format());
            if (reader != null) {
                byte[] body = Files.readAllBytes(fixture.file());
                var received = new CollectingSink();
                new MessageReader()
                        .read(
                                new Message(body, "", Map.of(), "", App.OTHER, 0),
                                MessageSettings.of(App.OTHER),
                                _ -> received);
                assertFalse(received.positions().isEmpty(), fixture.format());
                assertEquals(positions(CollectingSink.of(reader, body)), positions(received));
            }
        }
    }

    private static List<String> positions(CollectingSink sink) {
        return sink.positions().stream()
                .map(p -> p.time() + " " + p.lonE9() + " " + p.latE9() + " " + p.measurements())
                .toList();
    }
}
