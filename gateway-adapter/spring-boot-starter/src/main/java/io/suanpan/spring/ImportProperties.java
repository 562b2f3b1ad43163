package io.suanpan.spring;

import org.springframework.boot.context.properties.ConfigurationProperties;

/** Settings {@code suanpan.import.*}: an import of opening balances at the start of the application. */
@ConfigurationProperties("suanpan.import")
public final class ImportProperties {
    /** Query with the columns owner, balance and optionally frozen. If it is set, each start imports its rows. */
    private String query;
    /** Currency of the wallets, such as CNY. */
    private String currency;
    /** Kind of the wallets. */
    private int kind = Wallet.USER;
    /** Whether the query has amounts in the main unit (99.40) instead of minor units (9940). */
    private boolean decimal;
    /** Whether to leave wallets as they are that have another opening balance, or postings without one. */
    private boolean keepUsed;
    /** Whether to check only. The start then fails, because the wallets have no money yet. */
    private boolean dryRun;

    public String getQuery() {
        return query;
    }

    public void setQuery(final String value) {
        query = value;
    }

    public String getCurrency() {
        return currency;
    }

    public void setCurrency(final String value) {
        currency = value;
    }

    public int getKind() {
        return kind;
    }

    public void setKind(final int value) {
        kind = value;
    }

    public boolean isDecimal() {
        return decimal;
    }

    public void setDecimal(final boolean value) {
        decimal = value;
    }

    public boolean isKeepUsed() {
        return keepUsed;
    }

    public void setKeepUsed(final boolean value) {
        keepUsed = value;
    }

    public boolean isDryRun() {
        return dryRun;
    }

    public void setDryRun(final boolean value) {
        dryRun = value;
    }
}
