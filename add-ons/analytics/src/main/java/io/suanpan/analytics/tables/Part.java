package io.suanpan.analytics.tables;

import io.suanpan.engine.file.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.sql.SQLException;
import java.util.HexFormat;

/**
 * File with rows of one table, ledger and book date: a row of {@link Table#TOTALS}.
 *
 * @param file  path inside the folder
 * @param total sum of the table's {@linkplain Table#summed summed column}
 */
record Part(Table table, long ledger, String file, long rows, BigInteger total, long bytes, String sha256) {
    /** Describes a file by reading it. */
    static Part read(final Duck duck, final Table table, final long ledger, final Path folder, final String file)
        throws SQLException, IOException {
        final Path path = folder.resolve(file);
        final long bytes = Files.size(path);
        final String sha256 = sha256(path);
        return duck.list("select count(*), coalesce(sum(" + table.summed + "), 0)::decimal(38,0) from read_parquet(" + Duck.pattern(path)
            + ", hive_partitioning = false)",
            row -> new Part(table, ledger, file, row.getLong(1), row.getBigDecimal(2).toBigInteger(), bytes, sha256)).get(0);
    }

    static String sha256(final Path file) throws IOException {
        final MessageDigest digest = Sha256.start();
        try (InputStream in = Files.newInputStream(file)) {
            in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
        }
        return HexFormat.of().formatHex(digest.digest());
    }
}
