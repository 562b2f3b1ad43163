package io.suanpan.input.camt;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.prowidesoftware.swift.model.mx.MxCamt05300108;
import com.prowidesoftware.swift.model.mx.dic.AccountIdentification4Choice;
import com.prowidesoftware.swift.model.mx.dic.AccountStatement9;
import com.prowidesoftware.swift.model.mx.dic.ActiveOrHistoricCurrencyAndAmount;
import com.prowidesoftware.swift.model.mx.dic.BalanceType10Choice;
import com.prowidesoftware.swift.model.mx.dic.BalanceType13;
import com.prowidesoftware.swift.model.mx.dic.BankToCustomerStatementV08;
import com.prowidesoftware.swift.model.mx.dic.CashAccount39;
import com.prowidesoftware.swift.model.mx.dic.CashBalance8;
import com.prowidesoftware.swift.model.mx.dic.CreditDebitCode;
import com.prowidesoftware.swift.model.mx.dic.DateAndDateTime2Choice;
import com.prowidesoftware.swift.model.mx.dic.EntryDetails9;
import com.prowidesoftware.swift.model.mx.dic.EntryStatus1Choice;
import com.prowidesoftware.swift.model.mx.dic.EntryTransaction10;
import com.prowidesoftware.swift.model.mx.dic.GroupHeader81;
import com.prowidesoftware.swift.model.mx.dic.NumberAndSumOfTransactions4;
import com.prowidesoftware.swift.model.mx.dic.ReportEntry10;
import com.prowidesoftware.swift.model.mx.dic.TotalTransactions6;
import com.prowidesoftware.swift.model.mx.dic.TransactionReferences6;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prowide, an independent library, writes the statements. */
@Tag(Campaign.LONG)
class ProwideStatementTest {
    private static final LocalDate DAY = LocalDate.of(2026, 11, 24);

    private final SplittableRandom random = new SplittableRandom(Seeds.next(ProwideStatementTest.class));
    private Currency currency;

    @Test
    void shouldReadWhatProwideWrites(@TempDir final Path home) throws IOException {
        for (final String code : List.of("EUR", "JPY", "KWD")) {
            currency = Currency.getInstance(code);
            final AccountStatement9 statement = new AccountStatement9().setId("S-1")
                .setAcct(new CashAccount39().setId(new AccountIdentification4Choice().setIBAN("DE02120300000000202051")))
                .setTxsSummry(new TotalTransactions6().setTtlNtries(new NumberAndSumOfTransactions4().setNbOfNtries("50")));
            final List<String> written = new ArrayList<>();
            final long opening = random.nextLong(-1_000_000, 1_000_000);
            long closing = opening;
            for (int i = 0; i < 50; i++) {
                closing += addEntry(statement, written);
            }
            statement.addBal(balance("OPBD", opening)).addBal(balance("CLBD", closing));
            final Path file = Files.writeString(home.resolve("statement.xml"), new MxCamt05300108()
                .setBkToCstmrStmt(new BankToCustomerStatementV08().setGrpHdr(new GroupHeader81().setMsgId("M-1")).addStmt(statement))
                .message());
            final List<String> read = new ArrayList<>();
            final BankStatement found = BankFiles.USUAL.read(file, entry -> read.add(entry.endToEndId() + ' ' + entry.amount())).get(0);
            assertEquals(written, read);
            assertEquals(new BankStatement("S-1", "DE02120300000000202051", code, DAY, opening, closing, found.line(), true), found);
        }
    }

    private long addEntry(final AccountStatement9 statement, final List<String> written) {
        final long sign = random.nextBoolean() ? 1 : -1;
        final EntryDetails9 details = new EntryDetails9();
        long sum = 0;
        for (int parts = 1 + random.nextInt(3); parts > 0; parts--) {
            final long amount = sign * random.nextLong(1, 1_000_000);
            final String id = "<订单&" + written.size();
            details.addTxDtls(new EntryTransaction10().setRefs(new TransactionReferences6().setEndToEndId(id)).setAmt(amount(amount))
                .setCdtDbtInd(side(amount)));
            written.add(id + ' ' + amount);
            sum += amount;
        }
        statement.addNtry(new ReportEntry10().setAmt(amount(sum)).setCdtDbtInd(side(sum)).setSts(new EntryStatus1Choice().setCd("BOOK"))
            .setBookgDt(new DateAndDateTime2Choice().setDt(DAY)).addNtryDtls(details));
        return sum;
    }

    private CashBalance8 balance(final String code, final long amount) {
        return new CashBalance8().setTp(new BalanceType13().setCdOrPrtry(new BalanceType10Choice().setCd(code))).setAmt(amount(amount))
            .setCdtDbtInd(side(amount)).setDt(new DateAndDateTime2Choice().setDt(DAY));
    }

    private ActiveOrHistoricCurrencyAndAmount amount(final long minor) {
        return new ActiveOrHistoricCurrencyAndAmount().setCcy(currency.getCurrencyCode())
            .setValue(BigDecimal.valueOf(Math.abs(minor), currency.getDefaultFractionDigits()));
    }

    private static CreditDebitCode side(final long amount) {
        return amount < 0 ? CreditDebitCode.DBIT : CreditDebitCode.CRDT;
    }
}
