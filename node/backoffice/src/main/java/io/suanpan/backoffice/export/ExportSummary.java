package io.suanpan.backoffice.export;

/**
 * Summary of an export.
 *
 * @param postings number of postings with at least one line
 * @param lines    number of posting lines
 * @param complete whether the export is final: no later posting can belong to it
 * @param sha256   SHA-256 of everything before the footer, in hexadecimal; of a table for people, that of the whole file
 */
public record ExportSummary(long postings, long lines, boolean complete, String sha256) {}
