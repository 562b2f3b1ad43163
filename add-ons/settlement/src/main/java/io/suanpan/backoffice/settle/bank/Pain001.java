package io.suanpan.backoffice.settle.bank;

import io.suanpan.backoffice.settle.calculation.Totals;
import io.suanpan.backoffice.settle.plan.Address;
import io.suanpan.backoffice.settle.plan.Bank;
import io.suanpan.backoffice.settle.plan.Party;
import io.suanpan.backoffice.settle.plan.Sepa;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.input.file.AmountForm;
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
    private final SettlementPlan plan;
    private final Sepa sepa;
    private final boolean isOld;

    /** Writes everything that stands before the payouts. */
    Pain001(final OutputStream out, final SettlementPlan plan, final Run run, final Totals totals) throws XMLStreamException {
        this.plan = plan;
        sepa = plan.bank().sepa();
        isOld = plan.bank().format() == Bank.Format.PAIN_03;
        xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
        xml.writeStartDocument("UTF-8", "1.0");
        line();
        xml.writeStartElement("Document");
        xml.writeDefaultNamespace("urn:iso:std:iso:20022:tech:xsd:" + plan.bank().format().text);
        xml.writeStartElement("CstmrCdtTrfInitn");
        head(run, totals);
    }

    void payout(final String number, final long amount, final Party payee, final Address address, final String remittance)
        throws XMLStreamException {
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
        party("Cdtr", "CdtrAcct", payee, address);
        element(remittance, "RmtInf", "Ustrd");
        end(1);
        line();
    }

    void finish() throws XMLStreamException {
        xml.writeEndDocument();
        line();
        xml.flush();
    }

    private void head(final Run run, final Totals totals) throws XMLStreamException {
        final String number = new PayoutNumber(run.bookDate(), plan.controlAccount(), true).toString();
        final Party payer = plan.bank().payer();
        line();
        xml.writeStartElement("GrpHdr");
        element(number, "MsgId");
        element(Instant.ofEpochSecond(TimeUnit.NANOSECONDS.toSeconds(run.begunNs())).toString(), "CreDtTm");
        sums(totals);
        element(name(payer), "InitgPty", "Nm");
        end(1);
        line();
        xml.writeStartElement("PmtInf");
        element(number, "PmtInfId");
        element("TRF", "PmtMtd");
        sums(totals);
        if (sepa != null) {
            element("SEPA", "PmtTpInf", "SvcLvl", "Cd");
        }
        element(plan.executionDate(run.begin().bookDate()).toString(),
            isOld ? new String[] {"ReqdExctnDt"} : new String[] {"ReqdExctnDt", "Dt"});
        party("Dbtr", "DbtrAcct", payer, sepa == null ? Address.NONE : sepa.payer());
        agent("DbtrAgt", payer);
        if (sepa != null) {
            element("SLEV", "ChrgBr");
        }
        line();
    }

    private void sums(final Totals totals) throws XMLStreamException {
        element(Long.toString(totals.payouts()), "NbOfTxs");
        element(AmountForm.text(totals.total(), plan.decimals()), "CtrlSum");
    }

    private String name(final Party party) {
        return sepa == null ? party.name() : Sepa.text("name", party.name(), Sepa.NAME_CHARACTERS);
    }

    private void address(final Address address) throws XMLStreamException {
        xml.writeStartElement("PstlAdr");
        if (!address.street().isEmpty()) {
            element(address.street(), "StrtNm");
        }
        if (!address.postcode().isEmpty()) {
            element(address.postcode(), "PstCd");
        }
        element(address.town(), "TwnNm");
        element(address.country(), "Ctry");
        end(1);
    }

    private void party(final String holder, final String account, final Party party, final Address address) throws XMLStreamException {
        xml.writeStartElement(holder);
        element(name(party), "Nm");
        if (!address.equals(Address.NONE)) {
            address(address);
        }
        end(1);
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
