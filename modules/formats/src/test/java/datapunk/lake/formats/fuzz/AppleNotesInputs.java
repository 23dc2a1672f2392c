package datapunk.lake.formats.fuzz;

import datapunk.lake.formats.SampleFiles;
import datapunk.lake.formats.TestArchives;
import datapunk.lake.testkit.outlook.TnefWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPInputStream;

/** Puts the fuzzer's input into the sample of Apple Notes: as the text of a note, or as its table if it begins with T. */
final class AppleNotesInputs {
    private static final byte[] SAMPLE = SampleFiles.of("apple-notes");
    private static final String TEXT = "ZICNOTEDATA set ZDATA";
    private static final String TABLE = "ZICCLOUDSYNCINGOBJECT set ZMERGEABLEDATA1";

    private AppleNotesInputs() {}

    private interface Change {
        void apply(Connection database) throws SQLException, IOException;
    }

    static List<byte[]> listSeeds() throws IOException {
        List<byte[]> seeds = new ArrayList<>();
        change(database -> {
            try (PreparedStatement query = database.prepareStatement(
                            "select 'N', ZDATA from ZICNOTEDATA where hex(ZDATA) like '1F8B%' union all"
                                    + " select 'T', ZMERGEABLEDATA1 from ZICCLOUDSYNCINGOBJECT where ZMERGEABLEDATA1 is not null");
                    ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    byte[] message = new GZIPInputStream(new ByteArrayInputStream(rows.getBytes(2))).readAllBytes();
                    seeds.add(TnefWriter.join(rows.getBytes(1), findField(findField(message, 2), 3)));
                }
            }
        });
        return seeds;
    }

    static byte[] createDatabase(byte[] input) throws IOException {
        byte[] content = Arrays.copyOfRange(input, Math.min(1, input.length), input.length);
        String column = input.length > 0 && input[0] == 'T' ? TABLE : TEXT;
        return change(database -> {
            try (PreparedStatement update = database.prepareStatement("update " + column + " = ? where rowid < 50")) {
                update.setBytes(1, TestArchives.gzip(writeField(2, writeField(3, content))));
                update.executeUpdate();
            }
        });
    }

    private static byte[] change(Change change) throws IOException {
        Path file = Files.write(Files.createTempFile("fuzz", ".sqlite"), SAMPLE);
        try {
            try (Connection database =
                    DriverManager.getConnection("jdbc:sqlite:" + file + "?synchronous=off&journal_mode=off")) {
                change.apply(database);
            }
            return Files.readAllBytes(file);
        } catch (SQLException e) {
            throw new IOException(e);
        } finally {
            Files.delete(file);
        }
    }

    private static byte[] writeField(int number, byte[] value) {
        var field = new ByteArrayOutputStream();
        field.write(number << 3 | 2);
        int length = value.length;
        for (; length > 0x7f; length >>>= 7) {
            field.write(length | 0x80);
        }
        field.write(length);
        field.writeBytes(value);
        return field.toByteArray();
    }

    /** The outer messages of the sample have only numbers before the field that is wanted. */
    private static byte[] findField(byte[] message, int number) {
        var in = ByteBuffer.wrap(message);
        while (in.get() != (number << 3 | 2)) {
            skipNumber(in);
        }
        skipNumber(in);
        return Arrays.copyOfRange(message, in.position(), message.length);
    }

    private static void skipNumber(ByteBuffer in) {
        boolean continues = true;
        while (continues) {
            continues = in.get() < 0;
        }
    }
}
