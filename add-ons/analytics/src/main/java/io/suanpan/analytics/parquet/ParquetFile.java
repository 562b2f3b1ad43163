package io.suanpan.analytics.parquet;

import com.github.luben.zstd.Zstd;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Parquet file in memory. Each column has one page in each row group. The numbers of fields are those of {@code parquet.thrift}. */
public final class ParquetFile {
    /** Rows of a group, so that the index of a word has 16 bits. */
    private static final int GROUP_ROWS = 1 << 16;
    private static final byte[] MAGIC = ascii("PAR1");
    private static final int DATA_PAGE = 0;
    private static final int DICTIONARY_PAGE = 2;
    private static final int PLAIN = 0;
    private static final int RLE = 3;
    private static final int ZSTD = 6;
    private static final int LEVEL = 1;

    private final Column[] columns;
    private final String partition;
    private final List<Bytes> chunks = new ArrayList<>();
    private final List<Struct> groups = new ArrayList<>();
    private final Bytes page = new Bytes();
    private final Bytes packed = new Bytes();
    private long rows;
    private long position = MAGIC.length;
    /** Size that the pages would have without compression. */
    private long plainBytes;

    /**
     * Begins a file with empty columns.
     *
     * @param partition column of texts or nulls whose value is in the name of the file's folder; null = none
     */
    public ParquetFile(final List<Column> columns, final String partition) {
        this.columns = columns.toArray(Column[]::new);
        this.partition = partition;
    }

    /** Column by its position. */
    public Column column(final int index) {
        return columns[index];
    }

    /** Ends a row, after each column has got its value. */
    public void endRow() {
        if (++rows % GROUP_ROWS == 0) {
            endGroup(GROUP_ROWS);
        }
    }

    /** Ends the file, and writes it. */
    public void write(final Path file) throws IOException {
        if (rows % GROUP_ROWS != 0) {
            endGroup((int) (rows % GROUP_ROWS));
        }
        final List<Struct> schema = new ArrayList<>(List.of(new Struct().binary(4, ascii("schema")).int32(5, columns.length)));
        Stream.of(columns).forEach(column -> schema.add(column.type.element(column.name)));
        final Struct pandas = new Struct().binary(1, ascii("pandas")).binary(2, ascii(PandasTypes.of(columns, partition)));
        final Bytes footer = new Bytes();
        new Struct().int32(1, 2).structs(2, schema).int64(3, rows).structs(4, groups).structs(5, List.of(pandas))
            .binary(6, ascii("suanpan version 1.0.0 (build 1)"))
            .structs(7, Collections.nCopies(columns.length, new Struct().struct(1, new Struct()))).writeTo(footer);
        chunks.add(footer.fixed(footer.length, Integer.BYTES).add(MAGIC, 0, MAGIC.length));
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
            out.write(MAGIC);
            for (final Bytes chunk : chunks) {
                out.write(chunk.array, 0, chunk.length);
            }
        }
    }

    private void endGroup(final int count) {
        final long plainBefore = plainBytes;
        final List<Struct> described = new ArrayList<>();
        for (final Column column : columns) {
            if (column.rows() != count) {
                throw new IllegalStateException("column " + described.size() + " has " + column.rows() + " values for " + count + " rows");
            }
            described.add(new Struct().int64(2, 0).struct(3, addChunk(column)));
            column.clear();
        }
        groups.add(new Struct().structs(1, described).int64(2, plainBytes - plainBefore).int64(3, count));
    }

    /** Adds the pages of a column, and returns its {@code ColumnMetaData}. */
    private Struct addChunk(final Column column) {
        final long start = position;
        final long plainBefore = plainBytes;
        final int encoding = column.nulls == column.rows() ? PLAIN : column.type.encoding;
        if (!column.words.isEmpty()) {
            addPage(column.dictionary, DICTIONARY_PAGE, new Struct().int32(1, column.words.size()).int32(2, PLAIN));
        }
        final long data = position;
        column.writeTo(page);
        addPage(page, DATA_PAGE, new Struct().int32(1, column.rows()).int32(2, encoding).int32(3, RLE).int32(4, RLE));
        final Struct chunk = new Struct().int32(1, column.type.physical).ints(2, RLE, encoding).listOf(3, column.name).int32(4, ZSTD)
            .int64(5, column.rows()).int64(6, plainBytes - plainBefore).int64(7, position - start).int64(9, data);
        if (data > start) {
            chunk.int64(11, start);
        }
        final Struct statistics = new Struct().int64(3, column.nulls);
        return chunk.struct(12, column.least == null ? statistics : statistics.binary(5, column.most).binary(6, column.least));
    }

    /** Compresses a body, and empties it. */
    private void addPage(final Bytes body, final int type, final Struct header) {
        packed.reserve((int) Zstd.compressBound(body.length));
        packed.length = (int) Zstd.compressByteArray(packed.array, 0, packed.array.length, body.array, 0, body.length, LEVEL);
        final Bytes chunk = new Bytes();
        new Struct().int32(1, type).int32(2, body.length).int32(3, packed.length).struct(type == DATA_PAGE ? 5 : 7, header).writeTo(chunk);
        plainBytes += (long) chunk.length + body.length;
        chunks.add(chunk.take(packed));
        position += chunk.length;
        body.length = 0;
    }

    private static byte[] ascii(final String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
