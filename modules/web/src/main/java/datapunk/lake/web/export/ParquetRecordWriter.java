package datapunk.lake.web.export;

import com.github.luben.zstd.Zstd;
import datapunk.lake.model.Observation;
import datapunk.lake.model.export.RecordColumns;
import datapunk.lake.model.export.RecordShape;
import datapunk.lake.model.export.RecordWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.apache.hadoop.conf.Configuration;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.compression.CompressionCodecFactory;
import org.apache.parquet.conf.ParquetConfiguration;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.hadoop.ParquetWriter;
import org.apache.parquet.hadoop.api.WriteSupport;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.io.OutputFile;
import org.apache.parquet.io.PositionOutputStream;

/** Streams records as a Parquet file, with one row group in memory. */
final class ParquetRecordWriter implements RecordWriter {
    private static final long ROW_GROUP_BYTES = 8 << 20;
    /** The size of a row group is checked at least this often, because an email can have a megabyte. */
    private static final int ROWS_BETWEEN_CHECKS = 20;

    private final ParquetWriter<Observation> writer;

    ParquetRecordWriter(OutputStream out, RecordShape shape, RecordColumns columns) throws IOException {
        this.writer = new Builder(new StreamedFile(out), new ParquetRows(shape, columns))
                .withConf(new PlainParquetConfiguration())
                .withCodecFactory(new Zstandard())
                .withCompressionCodec(CompressionCodecName.ZSTD)
                .withRowGroupSize(ROW_GROUP_BYTES)
                .withMinRowCountForPageSizeCheck(ROWS_BETWEEN_CHECKS)
                .withMaxRowCountForPageSizeCheck(ROWS_BETWEEN_CHECKS)
                .build();
    }

    @Override
    public void write(List<Observation> page) throws IOException {
        for (Observation record : page) {
            writer.write(record);
        }
    }

    @Override
    public void finish() throws IOException {
        writer.close();
    }

    private static final class Builder extends ParquetWriter.Builder<Observation, Builder> {
        private final ParquetRows rows;

        Builder(OutputFile file, ParquetRows rows) {
            super(file);
            this.rows = rows;
        }

        @Override
        protected Builder self() {
            return this;
        }

        @Override
        @SuppressWarnings("deprecation")
        protected WriteSupport<Observation> getWriteSupport(Configuration unused) {
            return rows;
        }

        @Override
        protected WriteSupport<Observation> getWriteSupport(ParquetConfiguration unused) {
            return rows;
        }
    }

    private static final class StreamedFile extends PositionOutputStream implements OutputFile {
        private final OutputStream out;
        private long position;

        StreamedFile(OutputStream out) {
            this.out = out;
        }

        @Override
        public PositionOutputStream create(long blockSize) {
            return this;
        }

        @Override
        public PositionOutputStream createOrOverwrite(long blockSize) {
            return this;
        }

        @Override
        public boolean supportsBlockSize() {
            return false;
        }

        @Override
        public long defaultBlockSize() {
            return 0;
        }

        @Override
        public long getPos() {
            return position;
        }

        @Override
        public void write(int value) throws IOException {
            out.write(value);
            position++;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, length);
            position += length;
        }
    }

    /** Parquet's own factory needs Hadoop. */
    private static final class Zstandard
            implements CompressionCodecFactory, CompressionCodecFactory.BytesInputCompressor {
        @Override
        public BytesInputCompressor getCompressor(CompressionCodecName name) {
            return this;
        }

        @Override
        public BytesInputDecompressor getDecompressor(CompressionCodecName name) {
            throw new UnsupportedOperationException("Exports only write.");
        }

        @Override
        public BytesInput compress(BytesInput page) throws IOException {
            var bytes = new ByteArrayOutputStream((int) page.size());
            page.writeAllTo(bytes);
            return BytesInput.from(Zstd.compress(bytes.toByteArray()));
        }

        @Override
        public CompressionCodecName getCodecName() {
            return CompressionCodecName.ZSTD;
        }

        @Override
        public void release() {}
    }
}
