package io.suanpan.backoffice.settle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.prowidesoftware.swift.model.mx.AbstractMX;
import com.prowidesoftware.swift.model.mx.MxPain00100103;
import com.prowidesoftware.swift.model.mx.MxPain00100109;
import com.prowidesoftware.swift.model.mx.dic.CreditTransferTransaction34;
import com.prowidesoftware.swift.model.mx.dic.CustomerCreditTransferInitiationV09;
import com.prowidesoftware.swift.model.mx.dic.PaymentInstruction30;
import io.suanpan.engine.stream.Campaign;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.time.LocalDate;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An independent library reads our files. */
@Tag(Campaign.LONG)
class Pain001Test extends OnLedger {
    private static final String NAME = "Müller & <Söhne> \"茶\" ]]>";

    private Acquirer books;

    @Test
    void shouldBeReadInVersion9() throws IOException {
        final String xml = write("pain.001");
        final MxPain00100109 read = MxPain00100109.parse(xml);
        assertSameElements(xml, read);
        final CustomerCreditTransferInitiationV09 file = read.getCstmrCdtTrfInitn();
        assertEquals(List.of("2", new BigDecimal("123.50")), List.of(file.getGrpHdr().getNbOfTxs(), file.getGrpHdr().getCtrlSum()));
        final PaymentInstruction30 block = file.getPmtInf().get(0);
        assertEquals(books.today, block.getReqdExctnDt().getDt());
        assertEquals("DE89370400440532013000", block.getDbtrAcct().getId().getIBAN());
        final CreditTransferTransaction34 first = block.getCdtTrfTxInf().get(0);
        assertEquals(
            List.of(books.number(books.today.minusDays(1), 1), new BigDecimal("123.45"), "CNY", NAME, "GB82WEST12345698765432", "WESTGB2L"),
            List.of(first.getPmtId().getEndToEndId(), first.getAmt().getInstdAmt().getValue(), first.getAmt().getInstdAmt().getCcy(),
                first.getCdtr().getNm(), first.getCdtrAcct().getId().getIBAN(), first.getCdtrAgt().getFinInstnId().getBICFI()));
        final CreditTransferTransaction34 second = block.getCdtTrfTxInf().get(1);
        assertEquals(List.of("0062220200", "102100099996"),
            List.of(second.getCdtrAcct().getId().getOthr().getId(), second.getCdtrAgt().getFinInstnId().getClrSysMmbId().getMmbId()));
    }

    @Test
    void shouldBeReadInVersion3() throws IOException {
        final String xml = write("pain.001.001.03");
        assertSameElements(xml, MxPain00100103.parse(xml));
    }

    private String write(final String format) throws IOException {
        books = acquirer(Acquirer.DAILY + ", bank { format = " + format + ", name = Acquirer, account = DE89 3704 0044 0532 0130 00 }")
            .merchants(2);
        Files.writeString(books.home.resolve("merchants.csv"), "account,name,bank_account,bank\n" + books.account(1) + ",\""
            + NAME.replace("\"", "\"\"") + "\",gb82 west 1234 5698 7654 32,WESTGB2L\n" + books.account(2)
            + ",Two,0062220200,102100099996\n");
        books.pay(1, 12_345);
        books.pay(2, 5);
        final LocalDate date = books.cut();
        books.settlement().run(date);
        return Files.readString(books.home.resolve("out/payouts-" + date + ".xml"));
    }

    /** The library drops elements that the schema does not have, and writes the others in the schema's order. */
    private static void assertSameElements(final String xml, final AbstractMX read) {
        assertEquals(elements(xml), elements(read.document()));
    }

    private static List<String> elements(final String xml) {
        return Pattern.compile("<(?:\\w+:)?(\\w+)").matcher(xml).results().map(found -> found.group(1)).toList();
    }
}
