package datapunk.lake.bench.formats;

import biweekly.io.text.ICalReader;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.garmin.fit.Decode;
import ezvcard.io.text.VCardReader;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import net.sf.marineapi.nmea.parser.SentenceFactory;
import net.sf.marineapi.nmea.parser.UnsupportedSentenceException;
import net.sf.marineapi.nmea.sentence.SentenceValidator;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;
import org.apache.james.mime4j.MimeException;
import org.apache.james.mime4j.stream.EntityState;
import org.apache.james.mime4j.stream.MimeTokenStream;
import org.jsoup.Jsoup;

/**
 * The well-known library for a kind of file, used as its documentation shows: it gives out every value, and knows nothing
 * of what a format does with it. Each constant returns a number that depends on what was read, so that nothing is left
 * out.
 */
enum PlainParser {
    /** Jackson, each value of the outermost list as a tree. */
    JSON {
        @Override
        long read(byte[] content) throws IOException {
            long size = 0;
            try (MappingIterator<JsonNode> values =
                    new JsonMapper().readerFor(JsonNode.class).readValues(content)) {
                while (values.hasNextValue()) {
                    size += values.nextValue().size();
                }
            }
            return size;
        }
    },
    /** Jackson, for the array in a JavaScript assignment. */
    JSON_AFTER_NAME {
        @Override
        long read(byte[] content) throws IOException {
            int start = new String(content, 0, 100, StandardCharsets.ISO_8859_1).indexOf('[');
            return JSON.read(Arrays.copyOfRange(content, start, content.length));
        }
    },
    /** Jackson, for the object in each line. */
    JSON_AFTER_TABS {
        @Override
        long read(byte[] content) throws IOException {
            var mapper = new JsonMapper();
            long size = 0;
            try (BufferedReader lines = lines(content)) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    size += mapper.readTree(line.substring(line.lastIndexOf('\t') + 1))
                            .size();
                }
            }
            return size;
        }
    },
    /** StAX of the JDK, with all names, attributes and texts. */
    XML {
        @Override
        long read(byte[] content) throws IOException {
            XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
            factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
            factory.setProperty(XMLInputFactory.IS_NAMESPACE_AWARE, false);
            try {
                XMLStreamReader reader = factory.createXMLStreamReader(new ByteArrayInputStream(content));
                long size = 0;
                while (reader.hasNext()) {
                    int event = reader.next();
                    if (event == XMLStreamReader.START_ELEMENT) {
                        size += reader.getLocalName().length();
                        for (int i = 0; i < reader.getAttributeCount(); i++) {
                            size += reader.getAttributeValue(i).length();
                        }
                    } else if (event == XMLStreamReader.CHARACTERS) {
                        size += reader.getText().length();
                    }
                }
                return size;
            } catch (XMLStreamException e) {
                throw new IOException(e);
            }
        }
    },
    /** jsoup, as a whole. */
    HTML {
        @Override
        long read(byte[] content) throws IOException {
            return Jsoup.parse(new ByteArrayInputStream(content), "UTF-8", "").childNodeSize();
        }
    },
    /** Commons CSV, with all cells. */
    TABLE {
        @Override
        long read(byte[] content) throws IOException {
            long size = 0;
            try (Reader text = lines(content)) {
                for (CSVRecord row : CSVFormat.DEFAULT.parse(text)) {
                    for (String cell : row) {
                        size += cell.length();
                    }
                }
            }
            return size;
        }
    },
    /** biweekly, calendar by calendar. */
    CALENDAR {
        @Override
        long read(byte[] content) throws IOException {
            long size = 0;
            try (var calendars = new ICalReader(new ByteArrayInputStream(content))) {
                for (var calendar = calendars.readNext(); calendar != null; calendar = calendars.readNext()) {
                    size += calendar.getEvents().size();
                }
            }
            return size;
        }
    },
    /** ez-vcard, card by card. */
    CONTACTS {
        @Override
        long read(byte[] content) throws IOException {
            long size = 0;
            try (var cards = new VCardReader(new ByteArrayInputStream(content))) {
                for (var card = cards.readNext(); card != null; card = cards.readNext()) {
                    size += card.getProperties().size();
                }
            }
            return size;
        }
    },
    /** Apache mime4j: the fields and decoded texts of each message. */
    MAIL {
        @Override
        long read(byte[] content) throws IOException {
            long size = 0;
            int from = 0;
            while (from < content.length) {
                int to = nextMessage(content, from + 1);
                size += message(new ByteArrayInputStream(content, from, to - from));
                from = to;
            }
            return size;
        }

        private static int nextMessage(byte[] content, int from) {
            int at = from;
            while (at < content.length
                    && !(content[at - 1] == '\n'
                            && content[at] == 'F'
                            && at + 5 < content.length
                            && content[at + 1] == 'r'
                            && content[at + 4] == ' ')) {
                at++;
            }
            return at;
        }

        private static long message(ByteArrayInputStream bytes) throws IOException {
            var stream = new MimeTokenStream();
            stream.parse(bytes);
            long size = 0;
            try {
                for (EntityState state = stream.getState();
                        state != EntityState.T_END_OF_STREAM;
                        state = stream.next()) {
                    if (state == EntityState.T_FIELD) {
                        size += stream.getField().getBody().length();
                    } else if (state == EntityState.T_BODY) {
                        size += stream.getDecodedInputStream().readAllBytes().length;
                    }
                }
            } catch (MimeException e) {
                throw new IOException(e);
            }
            return size;
        }
    },
    /** Garmin's own SDK, message by message. */
    FIT {
        @Override
        long read(byte[] content) {
            long[] size = {0};
            var decode = new Decode();
            var bytes = new ByteArrayInputStream(content);
            while (bytes.available() > 0) {
                decode.nextFile();
                decode.read(bytes, message -> size[0] += message.getNumFields());
            }
            return size[0];
        }
    },
    /** sqlite-jdbc, with one query of a copy. */
    SQLITE {
        @Override
        long read(byte[] content) {
            return LongHistory.read(content);
        }
    },
    /** Java Marine API, sentence by sentence. */
    NMEA {
        @Override
        long read(byte[] content) throws IOException {
            long size = 0;
            SentenceFactory factory = SentenceFactory.getInstance();
            try (BufferedReader lines = lines(content)) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    size += sentence(factory, line);
                }
            }
            return size;
        }

        private static int sentence(SentenceFactory factory, String line) {
            try {
                return SentenceValidator.isSentence(line)
                        ? factory.createParser(line).getFieldCount()
                        : 0;
            } catch (UnsupportedSentenceException e) {
                return 0;
            }
        }
    };

    /** Reads a content to its end. */
    abstract long read(byte[] content) throws IOException;

    private static BufferedReader lines(byte[] content) {
        return new BufferedReader(new InputStreamReader(new ByteArrayInputStream(content), StandardCharsets.UTF_8));
    }

    /** The parser for a file, if there is one. @param name of the file */
    static Optional<PlainParser> of(String name) {
        return switch (name.substring(name.lastIndexOf('.') + 1)) {
            case "json", "geojson" -> Optional.of(JSON);
            case "js" -> Optional.of(JSON_AFTER_NAME);
            case "rec" -> Optional.of(JSON_AFTER_TABS);
            case "xml", "gpx", "kml", "tcx", "enex" -> Optional.of(XML);
            case "html" -> Optional.of(HTML);
            case "csv" -> Optional.of(TABLE);
            case "ics" -> Optional.of(CALENDAR);
            case "vcf" -> Optional.of(CONTACTS);
            case "mbox" -> Optional.of(MAIL);
            case "fit" -> Optional.of(FIT);
            case "sqlite" -> Optional.of(SQLITE);
            case "nmea" -> Optional.of(NMEA);
            default -> Optional.empty();
        };
    }
}
