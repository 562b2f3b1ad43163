package io.suanpan.input.camt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.input.file.BadInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Batches, balances and summaries of a statement. */
class CamtFileTest {
    private static final String STATEMENT = """
        <Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.02"><BkToCstmrStmt><GrpHdr><MsgId>M</MsgId></GrpHdr><Stmt>
        <Id>S</Id><Acct><Id><IBAN>DE02 1203</IBAN></Id></Acct>
        <Bal><Tp><CdOrPrtry><Cd>PRCD</Cd></CdOrPrtry></Tp><Amt Ccy="EUR">1</Amt><CdtDbtInd>CRDT</CdtDbtInd><Dt><Dt>2026-11-23</Dt></Dt></Bal>
        <Bal><Tp><CdOrPrtry><Cd>CLBD</Cd></CdOrPrtry></Tp><Amt Ccy="EUR">2</Amt><CdtDbtInd>DBIT</CdtDbtInd><Dt><Dt>2026-11-24</Dt></Dt></Bal>
        <TxsSummry><TtlNtries><NbOfNtries>2</NbOfNtries></TtlNtries><TtlDbtNtries><Sum>7.00</Sum></TtlDbtNtries></TxsSummry>
        <Ntry><Amt Ccy="EUR">7.00</Amt><CdtDbtInd>DBIT</CdtDbtInd><Sts>BOOK</Sts><NtryDtls><Btch><NbOfTxs>2</NbOfTxs></Btch>
        <TxDtls><Refs><EndToEndId>A</EndToEndId></Refs><AmtDtls><TxAmt><Amt Ccy="EUR">3</Amt></TxAmt></AmtDtls></TxDtls>
        <TxDtls><Refs><EndToEndId>B</EndToEndId></Refs><AmtDtls><TxAmt><Amt Ccy="EUR">4.0</Amt></TxAmt></AmtDtls></TxDtls></NtryDtls></Ntry>
        <Ntry><Amt Ccy="EUR">4.00</Amt><CdtDbtInd>CRDT</CdtDbtInd><RvslInd>true</RvslInd><Sts>BOOK</Sts></Ntry>
        <Ntry><Amt Ccy="EUR">9.00</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>PDNG</Sts></Ntry>
        </Stmt></BkToCstmrStmt></Document>
        """;

    private final List<BankEntry> entries = new ArrayList<>();
    @TempDir
    private Path home;

    @Test
    void shouldReadEachTransactionOfABatch() throws IOException {
        assertEquals(List.of(new BankStatement("S", "DE021203", "EUR", LocalDate.of(2026, 11, 24), 100, -200, 1, true)), read(STATEMENT));
        assertEquals(List.of("A -300 true", "B -400 true", " 400 true", " 900 false"), entries.stream()
            .map(entry -> entry.endToEndId() + ' ' + entry.amount() + ' ' + entry.booked()).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        ">4.00<            | >4.01<            | line 4: Amt: the opening balance and the booked entries add up to -1.99",
        ">4.0<             | >4.1<             | line 6: Amt: the transactions of the entry add up to 7.10",
        ">4.00<            | >4.001<           | line 9: Amt: must have at most 2 decimals",
        "EUR\">4.00        | USD\">4.00        | line 9: Amt: Ccy must be EUR",
        "<NbOfTxs>2        | <NbOfTxs>3        | line 6: NbOfTxs: the batch has 2 transactions",
        "</NbOfTxs>        | </NbOfTxs><TtlAmt Ccy=\"EUR\">8</TtlAmt> | line 6: TtlAmt: the transactions of the batch add up to 7.00",
        "<NbOfNtries>2     | <NbOfNtries>4     | line 5: NbOfNtries: the statement has 3 such entries",
        "<Sum>7.00         | <Sum>8.00         | line 5: Sum: the entries add up to 7.00",
        "CLBD              | ITBD              | has no closing booked balance",
        "</MsgId>          | </MsgId><MsgPgntn><PgNb>1</PgNb><LastPgInd>false</LastPgInd></MsgPgntn> | one page of a longer statement",
    })
    void shouldRefuse(final String good, final String bad, final String expected) {
        final String message = assertThrows(BadInputException.class, () -> read(STATEMENT.replace(good, bad))).getMessage();
        assertTrue(message.contains(expected), message);
    }

    @ParameterizedTest
    @CsvSource({"INTR, INT, '', true", "OTHR, TRF, Credit interest, false", "OTHR, TRF, Pinterest, false", "CHRG, CHG, '', false"})
    void shouldKnowInterestInBothFormats(final String code, final String type, final String text, final boolean isInterest)
        throws IOException {
        read(STATEMENT.replace("<RvslInd>true</RvslInd><Sts>BOOK</Sts>", "<Sts>BOOK</Sts><BkTxCd><Domn><Cd>ACMT</Cd><Fmly><Cd>MCOP</Cd>"
            + "<SubFmlyCd>" + code + "</SubFmlyCd></Fmly></Domn></BkTxCd><AddtlNtryInf>" + text + "</AddtlNtryInf>"));
        BankFiles.USUAL.read(Files.writeString(home.resolve("statement.sta"),
            ":20:1\n:25:7\n:60F:C261123EUR0,\n:61:261124C4,N" + type + "NONREF\n:86:" + text + "\n:62F:C261124EUR4,\n-\n"), entries::add);

        assertEquals(List.of(false, false, isInterest, false, isInterest), entries.stream().map(BankEntry::isInterest).toList());
    }

    private List<BankStatement> read(final String xml) throws IOException {
        return BankFiles.USUAL.read(Files.writeString(home.resolve("statement.xml"), xml), entries::add);
    }
}
