package io.suanpan.backoffice.audit;

import java.nio.file.Path;

/**
 * Result of checking exports.
 *
 * @param files    number of files that were read to their end
 * @param lines    number of posting lines that were read
 * @param accounts number of accounts with lines
 * @param fault    the first break in the chain of balances; null = none
 * @param file     file with the break; null = none
 * @param line     line of the break in the file, from 1
 */
public record ExportReport(int files, long lines, int accounts, String fault, Path file, long line) {}
