package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.input.AmountForm;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/** Writer of ISO 20022 {@code pain.001}, the customer credit transfer initiation, in version 3 or 9. One block has all payouts. */
final class Pain001 {
    private final XMLStreamWriter xml;
    private final Plan plan;
    private final boolean isOld;

    /** Writes everything that stands before the payouts. */
    Pain001(final OutputStream out, final Plan plan, final Run run, final Totals totals) throws IOException {
        this.plan = plan;
        isOld = plan.bank().format() == Bank.Format.PAIN_03;
        try {
            xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
            xml.writeStartDocument("UTF-8", "1.0");
            line();
            xml.writeStartElement("Document");
            xml.writeDefaultNamespace("urn:iso:std:iso:20022:tech:xsd:" + plan.bank().format().text);
            xml.writeStartElement("CstmrCdtTrfInitn");
            head(run, totals);
        } catch (final XMLStreamException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    void payout(final String number, final long amount, final Party payee, final String remittance) throws IOException {
        try {
            xml.writeStartElement("CdtTrfTxInf");
            element(number, "PmtId", "EndToEndId");
            xml.writeStartElement("Amt");
            xml.writeStartElement("InstdAmt");
            xml.writeAttribute("Ccy", plan.currency());
            xml.writeCharacters(AmountForm.text(amount, plan.decimals()));
            end(2);
            if (!payee.bank().isEmpty()) {
                agent("CdtrAgt", payee);
            }
            party("Cdtr", "CdtrAcct", payee);
            element(remittance, "RmtInf", "Ustrd");
            end(1);
            line();
        } catch (final XMLStreamException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    void finish() throws IOException {
        try {
            xml.writeEndDocument();
            line();
            xml.flush();
        } catch (final XMLStreamException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private void head(final Run run, final Totals totals) throws XMLStreamException {
        final String number = new PayoutNumber(run.bookDate(), plan.controlAccount(), true).toString();
        final Party payer = plan.bank().payer();
        line();
        xml.writeStartElement("GrpHdr");
        element(number, "MsgId");
        element(Instant.ofEpochSecond(TimeUnit.NANOSECONDS.toSeconds(run.begunNs())).toString(), "CreDtTm");
        sums(totals);
        element(payer.name(), "InitgPty", "Nm");
        end(1);
        line();
        xml.writeStartElement("PmtInf");
        element(number, "PmtInfId");
        element("TRF", "PmtMtd");
        sums(totals);
        element(run.begin().bookDate().toString(), isOld ? new String[] {"ReqdExctnDt"} : new String[] {"ReqdExctnDt", "Dt"});
        party("Dbtr", "DbtrAcct", payer);
        agent("DbtrAgt", payer);
        line();
    }

    private void sums(final Totals totals) throws XMLStreamException {
        element(Long.toString(totals.payouts()), "NbOfTxs");
        element(AmountForm.text(totals.total(), plan.decimals()), "CtrlSum");
    }

    private void party(final String holder, final String account, final Party party) throws XMLStreamException {
        element(party.name(), holder, "Nm");
        if (party.isIban()) {
            element(party.account(), account, "Id", "IBAN");
        } else {
            element(party.account(), account, "Id", "Othr", "Id");
        }
    }

    private void agent(final String name, final Party party) throws XMLStreamException {
        if (party.bank().isEmpty()) {
            element("NOTPROVIDED", name, "FinInstnId", "Othr", "Id");
        } else if (party.hasBic()) {
            element(party.bank(), name, "FinInstnId", isOld ? "BIC" : "BICFI");
        } else {
            element(party.bank(), name, "FinInstnId", "ClrSysMmbId", "MmbId");
        }
    }

    private void element(final String text, final String... path) throws XMLStreamException {
        for (final String name : path) {
            xml.writeStartElement(name);
        }
        xml.writeCharacters(text);
        end(path.length);
    }

    private void end(final int elements) throws XMLStreamException {
        for (int i = 0; i < elements; i++) {
            xml.writeEndElement();
        }
    }

    private void line() throws XMLStreamException {
        xml.writeCharacters("\n");
    }
}
