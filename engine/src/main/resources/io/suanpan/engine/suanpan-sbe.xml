<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  The wire form of commands and results: on the ring, in the journal, on the network.

  Every command is one frame of 128 bytes (SBE header 8 + block 120) and every result one of 176 (8 + 168), so that
  frame i of a batch starts at i * 128 without looking at the frames before it. All command messages share one physical
  layout: a field that several of them have stands at the same offset in each. Offsets are explicit and never change once
  released; a new field takes reserved space, and belongs to a new version of the rules.

  Operations have the numbers 1 to 255. Operation 18 marks an extension: a frame behind all commands of a batch that has
  more of one command. Each new type of extension is a message of its own, which begins as ReferenceCommand does.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   package="io.suanpan.engine.sbe"
                   id="8711"
                   version="1"
                   semanticVersion="1.0"
                   description="Suanpan commands and results"
                   byteOrder="littleEndian">
    <types>
        <composite name="messageHeader" description="Template and version of the frame that follows">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="templateId" primitiveType="uint16"/>
            <type name="schemaId" primitiveType="uint16"/>
            <type name="version" primitiveType="uint16"/>
        </composite>
        <type name="referenceText" primitiveType="uint8" length="100" description="UTF-8, and zeros behind it"/>
        <type name="ruleName" primitiveType="uint8" length="32" description="UTF-8, and zeros behind it"/>
        <type name="scopeText" primitiveType="uint8" length="32" description="UTF-8, and zeros behind it"/>
        <type name="channelText" primitiveType="uint8" length="48" description="UTF-8, and zeros behind it"/>
        <type name="nameText" primitiveType="uint8" length="64" description="UTF-8, and zeros behind it"/>

        <!-- Encodings that the releases have written inside of other messages. Only the package wire reads them. -->
        <enum name="ReleasedExtension" encodingType="uint8" description="First byte of the text of a ReferenceCommand that is no reference">
            <validValue name="PREVIOUS_ID">1</validValue>
            <validValue name="FEE_LINE">2</validValue>
            <validValue name="BOUNDS">3</validValue>
        </enum>
        <enum name="Signature" encodingType="uint16" description="Version in a header that a node has signed; its schemaId is then the number of the key">
            <validValue name="CLIENT">19201</validValue>
            <validValue name="OPERATOR">19202</validValue>
            <validValue name="CONFINED">19203</validValue>
        </enum>
    </types>

    <!-- Commands -->

    <sbe:message name="AccountCommand" id="1" blockLength="120" description="Commands that name one account">
        <field name="operation" id="1" type="uint8" offset="0"/>
        <field name="control" id="2" type="uint8" offset="1" description="Bit 0: last of its batch; bit 1: last of its entry"/>
        <field name="flags" id="3" type="uint16" offset="2"/>
        <field name="code" id="4" type="uint16" offset="4"/>
        <field name="key" id="16" type="uint16" offset="6" description="Number of the key that asked, set by the node; not of open_account"/>
        <field name="accountId" id="5" type="int64" offset="8"/>
        <field name="maxDebitAmount" id="6" type="int64" offset="24" description="set_velocity; minor units a book date, 0: no limit"/>
        <field name="creditLimit" id="7" type="int64" offset="40"/>
        <field name="userData128Lo" id="8" type="uint64" offset="64"/>
        <field name="userData128Hi" id="9" type="uint64" offset="72"/>
        <field name="userData64" id="10" type="uint64" offset="80"/>
        <field name="userData32" id="11" type="uint32" offset="88"/>
        <field name="maxDebitCount" id="12" type="uint32" offset="92" description="set_velocity; debits a book date, 0: no limit"/>
        <field name="ledger" id="13" type="uint32" offset="96"/>
        <field name="timestamp" id="14" type="int64" offset="104" description="Nanoseconds since 1970, stamped by the ring"/>
        <field name="sequence" id="15" type="int64" offset="112" description="Numbered by the ring, from 1"/>
    </sbe:message>

    <sbe:message name="TransferCommand" id="2" blockLength="120" description="Commands that carry an idempotency key">
        <field name="operation" id="1" type="uint8" offset="0"/>
        <field name="control" id="2" type="uint8" offset="1"/>
        <field name="flags" id="3" type="uint16" offset="2"/>
        <field name="code" id="4" type="uint16" offset="4"/>
        <field name="overcaptureBps" id="5" type="uint16" offset="6" description="hold; share of it that captures may take on top"/>
        <field name="idLo" id="6" type="uint64" offset="8"/>
        <field name="idHi" id="7" type="uint64" offset="16"/>
        <field name="debitAccountId" id="8" type="int64" offset="24"/>
        <field name="creditAccountId" id="9" type="int64" offset="32"/>
        <field name="amount" id="10" type="int64" offset="40" description="Minor units; -1: all there is"/>
        <field name="referenceLo" id="11" type="uint64" offset="48" description="hold_id, original_id or previous_id"/>
        <field name="referenceHi" id="12" type="uint64" offset="56"/>
        <field name="userData128Lo" id="13" type="uint64" offset="64"/>
        <field name="userData128Hi" id="14" type="uint64" offset="72"/>
        <field name="userData64" id="15" type="uint64" offset="80"/>
        <field name="userData32" id="16" type="uint32" offset="88"/>
        <field name="timeoutS" id="17" type="uint32" offset="92" description="pay, capture: lower half of the key of the fee rule"/>
        <field name="ledger" id="18" type="uint32" offset="96"/>
        <field name="ruleKeyHi" id="21" type="uint32" offset="100" description="pay, capture: upper half of the key of the fee rule"/>
        <field name="timestamp" id="19" type="int64" offset="104"/>
        <field name="sequence" id="20" type="int64" offset="112"/>
    </sbe:message>

    <sbe:message name="LookupCommand" id="3" blockLength="120" description="Reads of one record by its id">
        <field name="operation" id="1" type="uint8" offset="0"/>
        <field name="control" id="2" type="uint8" offset="1"/>
        <field name="flags" id="3" type="uint16" offset="2"/>
        <field name="idLo" id="4" type="uint64" offset="8"/>
        <field name="idHi" id="5" type="uint64" offset="16"/>
        <field name="timestamp" id="6" type="int64" offset="104"/>
        <field name="sequence" id="7" type="int64" offset="112"/>
    </sbe:message>

    <sbe:message name="BookCommand" id="4" blockLength="120" description="The day-cut, and reads of books and statements">
        <field name="operation" id="1" type="uint8" offset="0"/>
        <field name="control" id="2" type="uint8" offset="1"/>
        <field name="flags" id="3" type="uint16" offset="2" description="Bit 0: linked; of statements bit 1: newest first; bit 2: debits; bit 3: credits; of day_cut bit 1: far_ahead"/>
        <field name="maxDaysAhead" id="12" type="uint16" offset="4" description="Bound of a day_cut, set by the node; 0: none"/>
        <field name="key" id="11" type="uint16" offset="6" description="Number of the key that asked, set by the node; only of day_cut"/>
        <field name="accountId" id="4" type="int64" offset="8"/>
        <field name="fromTimestamp" id="5" type="int64" offset="24" description="Nanoseconds since 1970, inclusive; 0: open"/>
        <field name="toTimestamp" id="6" type="int64" offset="32" description="Nanoseconds since 1970, inclusive; 0: open"/>
        <field name="rowLimit" id="7" type="uint32" offset="92" description="Rows at most"/>
        <field name="bookDate" id="8" type="int32" offset="100" description="Epoch day; 0: now, where a read allows it"/>
        <field name="timestamp" id="9" type="int64" offset="104"/>
        <field name="sequence" id="10" type="int64" offset="112"/>
    </sbe:message>

    <sbe:message name="RecordCommand" id="5" blockLength="120" description="Half of a record from the history; the node's own">
        <field name="operation" id="1" type="uint8" offset="0"/>
        <field name="control" id="2" type="uint8" offset="1"/>
        <field name="half" id="3" type="uint16" offset="2" description="0: words 0 to 11 of the record; 2: its id and words 12 to 14, of a declined id to 18"/>
        <field name="idLo" id="4" type="uint64" offset="8"/>
        <field name="idHi" id="5" type="uint64" offset="16"/>
        <field name="timestamp" id="6" type="int64" offset="104"/>
        <field name="sequence" id="7" type="int64" offset="112"/>
    </sbe:message>

    <sbe:message name="ReferenceCommand" id="6" blockLength="120" description="Reference of an earlier command; behind all commands of the batch">
        <field name="operation" id="1" type="uint8" offset="0"/>
        <field name="control" id="2" type="uint8" offset="1"/>
        <field name="distance" id="3" type="uint16" offset="2" description="Twice the number of commands back to its own; bit 0 would link it"/>
        <field name="text" id="4" type="referenceText" offset="4"/>
        <field name="timestamp" id="5" type="int64" offset="104"/>
        <field name="sequence" id="6" type="int64" offset="112"/>
    </sbe:message>

    <sbe:message name="SizesCommand" id="7" blockLength="120" description="New sizes of the ledger's tables, 0: as it is; the node's own">
        <field name="operation" id="1" type="uint8" offset="0"/>
        <field name="control" id="2" type="uint8" offset="1"/>
        <field name="flags" id="3" type="uint16" offset="2"/>
        <field name="accounts" id="4" type="int32" offset="24"/>
        <field name="transfers" id="5" type="int32" offset="28"/>
        <field name="holds" id="6" type="int32" offset="32"/>
        <field name="groups" id="7" type="int32" offset="36"/>
        <field name="closings" id="8" type="int32" offset="40"/>
        <field name="velocities" id="9" type="int32" offset="44"/>
        <field name="timestamp" id="10" type="int64" offset="104"/>
        <field name="sequence" id="11" type="int64" offset="112"/>
    </sbe:message>

    <sbe:message name="RuleCommand" id="8" blockLength="120" description="Sets or reads a fee rule; the fees are details behind all commands">
        <field name="operation" id="1" type="uint8" offset="0"/>
        <field name="control" id="2" type="uint8" offset="1"/>
        <field name="flags" id="3" type="uint16" offset="2"/>
        <field name="key" id="4" type="uint16" offset="6" description="Number of the key that asked, set by the node; only of set_rule"/>
        <field name="rule" id="5" type="ruleName" offset="24"/>
        <field name="ruleVersion" id="6" type="uint32" offset="92" description="lookup_rule; 0: the newest"/>
        <field name="timestamp" id="7" type="int64" offset="104"/>
        <field name="sequence" id="8" type="int64" offset="112"/>
    </sbe:message>

    <sbe:message name="NameCommand" id="20" blockLength="120" description="Sets or reads the names of one subject; the other three subjects are 0">
        <field name="operation" id="1" type="uint8" offset="0"/>
        <field name="control" id="2" type="uint8" offset="1"/>
        <field name="flags" id="3" type="uint16" offset="2"/>
        <field name="accountCode" id="4" type="uint16" offset="4"/>
        <field name="transferCode" id="5" type="uint16" offset="6"/>
        <field name="accountId" id="6" type="int64" offset="8"/>
        <field name="text" id="7" type="nameText" offset="24" description="set_name; only zeros: remove the text"/>
        <field name="sets" id="8" type="uint8" offset="88" description="set_name; 1: the name; 2: the owner of an account"/>
        <field name="ledger" id="9" type="uint32" offset="96"/>
        <field name="timestamp" id="10" type="int64" offset="104"/>
        <field name="sequence" id="11" type="int64" offset="112"/>
    </sbe:message>

    <sbe:message name="OrderCommand" id="21" blockLength="120" description="Call on an order. Its extensions follow each other: number, step, metadata, parties, the channel's number">
        <field name="operation" id="1" type="uint8" offset="0"/>
        <field name="control" id="2" type="uint8" offset="1"/>
        <field name="flags" id="3" type="uint16" offset="2" description="Bit 1: only authorize; 2: has parties; 3: keep fees; 4: lost, or includes_fees is false; 5: not final; 7: won, or includes_fees is true; 8: despite refunds, by the channel, or return the fee; 14: dry run"/>
        <field name="code" id="4" type="uint16" offset="4" description="pay_order; 0: the default"/>
        <field name="attempt" id="5" type="uint16" offset="6" description="0: the first. Of close_dispute: the round"/>
        <field name="stepPayee" id="15" type="int64" offset="8" description="The only payee that a step concerns; 0: all"/>
        <field name="channel" id="16" type="int64" offset="16" description="Account of the channel whose number the call has; 0: it has none"/>
        <field name="payer" id="6" type="int64" offset="24" description="Of a step: the only one that it concerns; 0: all"/>
        <field name="payee" id="7" type="int64" offset="32" description="Of dispute_order: the account that receives the fee"/>
        <field name="amount" id="8" type="int64" offset="40" description="Minor units; -1: all there is"/>
        <field name="ruleKey" id="9" type="int64" offset="48" description="pay_order; 0: none"/>
        <field name="scope" id="10" type="scopeText" offset="56" description="Only zeros: none. A UUID is its 32 digits, with 128 added to the first"/>
        <field name="timeoutS" id="11" type="uint32" offset="92"/>
        <field name="fee" id="12" type="int64" offset="96" description="dispute_order"/>
        <field name="timestamp" id="13" type="int64" offset="104"/>
        <field name="sequence" id="14" type="int64" offset="112"/>
    </sbe:message>

    <sbe:message name="OrderNumberExtension" id="22" blockLength="120" description="Number of the order">
        <field name="operation" id="1" type="uint8" offset="0"/>
        <field name="control" id="2" type="uint8" offset="1"/>
        <field name="distance" id="3" type="uint16" offset="2"/>
        <field name="text" id="4" type="referenceText" offset="4"/>
        <field name="timestamp" id="5" type="int64" offset="104"/>
        <field name="sequence" id="6" type="int64" offset="112"/>
    </sbe:message>

    <sbe:message name="StepNumberExtension" id="23" blockLength="120" description="Number of a step">
        <field name="operation" id="1" type="uint8" offset="0"/>
        <field name="control" id="2" type="uint8" offset="1"/>
        <field name="distance" id="3" type="uint16" offset="2"/>
        <field name="text" id="4" type="referenceText" offset="4"/>
        <field name="timestamp" id="5" type="int64" offset="104"/>
        <field name="sequence" id="6" type="int64" offset="112"/>
    </sbe:message>

    <sbe:message name="MetadataExtension" id="24" blockLength="120" description="One of up to three parts of the metadata: keys and values, each ended by the byte 31, sorted by the UTF-8 of the keys">
        <field name="operation" id="1" type="uint8" offset="0"/>
        <field name="control" id="2" type="uint8" offset="1"/>
        <field name="distance" id="3" type="uint16" offset="2"/>
        <field name="text" id="4" type="referenceText" offset="4"/>
        <field name="timestamp" id="5" type="int64" offset="104"/>
        <field name="sequence" id="6" type="int64" offset="112"/>
    </sbe:message>

    <sbe:message name="PartyExtension" id="25" blockLength="120" description="One payer or payee of an order; the payers come first">
        <field name="operation" id="1" type="uint8" offset="0"/>
        <field name="control" id="2" type="uint8" offset="1"/>
        <field name="distance" id="3" type="uint16" offset="2"/>
        <field name="side" id="4" type="uint32" offset="4" description="0: payer; 1: payee"/>
        <field name="accountId" id="5" type="int64" offset="8"/>
        <field name="amount" id="6" type="int64" offset="16"/>
        <field name="ruleKey" id="9" type="int64" offset="24" description="Own fee rule of a payee of pay_order; 0: none"/>
        <field name="timestamp" id="7" type="int64" offset="104"/>
        <field name="sequence" id="8" type="int64" offset="112"/>
    </sbe:message>

    <sbe:message name="ChannelNumberExtension" id="26" blockLength="120" description="Number that the channel has given to the movement. The only extension of find_order">
        <field name="operation" id="1" type="uint8" offset="0"/>
        <field name="control" id="2" type="uint8" offset="1"/>
        <field name="distance" id="3" type="uint16" offset="2"/>
        <field name="text" id="4" type="channelText" offset="4"/>
        <field name="timestamp" id="5" type="int64" offset="104"/>
        <field name="sequence" id="6" type="int64" offset="112"/>
    </sbe:message>

    <!-- Released layouts. No frame has these templates: the extensions travel with that of ReferenceCommand -->

    <sbe:message name="PreviousIdExtension" id="91" blockLength="120" description="Attempt before a command on a hold or an original">
        <field name="extension" id="1" type="ReleasedExtension" offset="4"/>
        <field name="idLo" id="2" type="uint64" offset="8"/>
        <field name="idHi" id="3" type="uint64" offset="16"/>
    </sbe:message>

    <sbe:message name="FeeLineExtension" id="92" blockLength="120" description="Fee of a rule, or a band of the fee before it">
        <field name="extension" id="1" type="ReleasedExtension" offset="4"/>
        <field name="rounding" id="2" type="uint8" offset="5"/>
        <field name="code" id="3" type="uint16" offset="6"/>
        <field name="creditAccountId" id="4" type="int64" offset="8"/>
        <field name="fromAmount" id="5" type="int64" offset="16" description="Of a band; 0: the line is a fee"/>
        <field name="fixedPart" id="6" type="int64" offset="24"/>
        <field name="minFee" id="7" type="int64" offset="32"/>
        <field name="maxFee" id="8" type="int64" offset="40"/>
        <field name="ratePpm" id="9" type="uint32" offset="48"/>
        <field name="shareOf" id="10" type="uint8" offset="52"/>
        <field name="options" id="11" type="uint8" offset="53" description="Bit 0: on top; bit 1: kept"/>
        <field name="coveredBy" id="12" type="int64" offset="56"/>
    </sbe:message>

    <sbe:message name="BoundsExtension" id="93" blockLength="120" description="Six ranges of a key, from offset 8 on. Their kinds have four bits each, from offset 5 on">
        <field name="extension" id="1" type="ReleasedExtension" offset="4"/>
    </sbe:message>

    <sbe:message name="SignedHeader" id="94" blockLength="8" description="Header of a command that a node has signed">
        <field name="key" id="1" type="uint16" offset="4"/>
        <field name="signature" id="2" type="Signature" offset="6"/>
    </sbe:message>

    <!-- Results -->

    <sbe:message name="PostingResult" id="101" blockLength="168" description="Outcome of a command, with the balances after it">
        <field name="operation" id="1" type="uint8" offset="0"/>
        <field name="marks" id="2" type="uint8" offset="1" description="Bit 0: replayed; bit 1: balances present; bit 2: legs omitted; bit 3: dry run"/>
        <field name="resultCode" id="3" type="uint16" offset="2"/>
        <field name="reason" id="22" type="uint16" offset="4" description="Of id_already_failed: why the first command was declined"/>
        <field name="leg" id="40" type="uint8" offset="6" description="Number of the leg that was declined; 0: none, or there is only one"/>
        <field name="legs" id="41" type="uint8" offset="7" description="Number of rows with the legs; 0: one leg and no rule"/>
        <field name="sequence" id="4" type="int64" offset="8"/>
        <field name="timestamp" id="5" type="int64" offset="16"/>
        <field name="idLo" id="6" type="uint64" offset="24"/>
        <field name="idHi" id="7" type="uint64" offset="32"/>
        <field name="amount" id="8" type="int64" offset="40"/>
        <field name="debitAccountId" id="9" type="int64" offset="48"/>
        <field name="debitVersion" id="10" type="int64" offset="56"/>
        <field name="debitDebitsPending" id="11" type="int64" offset="64"/>
        <field name="debitDebitsPosted" id="12" type="int64" offset="72"/>
        <field name="debitCreditsPending" id="13" type="int64" offset="80"/>
        <field name="debitCreditsPosted" id="14" type="int64" offset="88"/>
        <field name="creditAccountId" id="15" type="int64" offset="96"/>
        <field name="creditVersion" id="16" type="int64" offset="104"/>
        <field name="creditDebitsPending" id="17" type="int64" offset="112"/>
        <field name="creditDebitsPosted" id="18" type="int64" offset="120"/>
        <field name="creditCreditsPending" id="19" type="int64" offset="128"/>
        <field name="creditCreditsPosted" id="20" type="int64" offset="136"/>
        <field name="reversed" id="21" type="uint8" offset="144" description="Reversed: what a reverse undid; 0 for all else"/>
        <field name="bound" id="43" type="uint8" offset="145" description="Of out_of_bounds: the Bound that was passed, from 1; 0: none is named"/>
        <field name="debitUnconfirmed" id="44" type="uint8" offset="146" description="0: the account needs no confirmation; 1: its unconfirmed balance is creditsPosted - debitsPosted - debitsPending - available; 2: only lookup_account tells it"/>
        <field name="creditUnconfirmed" id="45" type="uint8" offset="147"/>
        <field name="legPosition" id="42" type="int32" offset="148" description="Number of the first row with legs"/>
        <field name="debitAvailable" id="23" type="int64" offset="152" description="What the guard of the debited account still allows; -2^63: it has none"/>
        <field name="creditAvailable" id="24" type="int64" offset="160"/>
    </sbe:message>

    <sbe:message name="AccountResult" id="102" blockLength="168" description="Answer of lookup_account">
        <field name="operation" id="1" type="uint8" offset="0"/>
        <field name="marks" id="2" type="uint8" offset="1"/>
        <field name="resultCode" id="3" type="uint16" offset="2"/>
        <field name="sequence" id="4" type="int64" offset="8" description="Of the read"/>
        <field name="timestamp" id="5" type="int64" offset="16" description="Of the read"/>
        <field name="accountId" id="6" type="int64" offset="24"/>
        <field name="version" id="7" type="int64" offset="32"/>
        <field name="debitsPending" id="8" type="int64" offset="40"/>
        <field name="debitsPosted" id="9" type="int64" offset="48"/>
        <field name="creditsPending" id="10" type="int64" offset="56"/>
        <field name="creditsPosted" id="11" type="int64" offset="64"/>
        <field name="creditLimit" id="12" type="int64" offset="72"/>
        <field name="userData128Lo" id="13" type="uint64" offset="80"/>
        <field name="userData128Hi" id="14" type="uint64" offset="88"/>
        <field name="userData64" id="15" type="uint64" offset="96"/>
        <field name="userData32" id="16" type="uint32" offset="104"/>
        <field name="ledger" id="17" type="uint32" offset="108"/>
        <field name="code" id="18" type="uint16" offset="112"/>
        <field name="flags" id="19" type="uint16" offset="114"/>
        <field name="key" id="23" type="uint16" offset="116" description="Number of the key that opened the account; 0: none"/>
        <field name="recordTimestamp" id="20" type="int64" offset="120" description="When the account was opened"/>
        <field name="recordSequence" id="21" type="int64" offset="128"/>
        <field name="available" id="22" type="int64" offset="136" description="What the guard still allows; -2^63: the account has none"/>
        <field name="unconfirmed" id="24" type="int64" offset="144"/>
    </sbe:message>

    <sbe:message name="TransferResult" id="103" blockLength="168" description="Answer of lookup_transfer">
        <field name="operation" id="1" type="uint8" offset="0"/>
        <field name="marks" id="2" type="uint8" offset="1"/>
        <field name="resultCode" id="3" type="uint16" offset="2"/>
        <field name="reason" id="28" type="uint16" offset="4" description="Why the command was declined; 0: it was done"/>
        <field name="leg" id="40" type="uint8" offset="6" description="Number of the leg that was declined; 0: none, or there is only one"/>
        <field name="legs" id="41" type="uint8" offset="7" description="Number of rows with the legs; 0: one leg and no rule"/>
        <field name="sequence" id="4" type="int64" offset="8" description="Of the read"/>
        <field name="timestamp" id="5" type="int64" offset="16" description="Of the read"/>
        <field name="idLo" id="6" type="uint64" offset="24"/>
        <field name="idHi" id="7" type="uint64" offset="32"/>
        <field name="amount" id="8" type="int64" offset="40"/>
        <field name="debitAccountId" id="9" type="int64" offset="48"/>
        <field name="creditAccountId" id="10" type="int64" offset="56"/>
        <field name="referenceLo" id="11" type="uint64" offset="64" description="Of a hold with a reason: number of the key that sent the command"/>
        <field name="referenceHi" id="12" type="uint64" offset="72" description="Inside a node, pay_order has its scope in 32 bytes from here. Programs get zeros"/>
        <field name="userData128Lo" id="13" type="uint64" offset="80"/>
        <field name="userData128Hi" id="14" type="uint64" offset="88"/>
        <field name="userData64" id="15" type="uint64" offset="96"/>
        <field name="userData32" id="16" type="uint32" offset="104"/>
        <field name="timeoutS" id="17" type="uint32" offset="108" description="Of a transfer or capture: the version of its fee rule"/>
        <field name="ledger" id="18" type="uint32" offset="112"/>
        <field name="code" id="19" type="uint16" offset="116"/>
        <field name="flags" id="20" type="uint16" offset="118" description="Bits 10 to 13: kind of the event of an order, as in OrderEventRow; 0: none. With a kind, bit 8: taken by the channel"/>
        <field name="kind" id="21" type="uint8" offset="120" description="Operation that made the record"/>
        <field name="status" id="22" type="uint8" offset="121" description="HoldStatus; 0 where the record is no hold"/>
        <field name="overcaptureBps" id="23" type="uint16" offset="122" description="Of another record than a hold, with a reason: number of the key that sent the command"/>
        <field name="bookDate" id="24" type="int32" offset="124" description="Epoch day; 0 before the first day-cut"/>
        <field name="recordTimestamp" id="25" type="int64" offset="128"/>
        <field name="remaining" id="26" type="int64" offset="136" description="What a live hold still holds; what was refunded of a posting"/>
        <field name="recordSequence" id="27" type="int64" offset="144"/>
        <field name="available" id="29" type="int64" offset="152" description="With a reason: as in DeclineResult; -2^63: the amount was not the reason. Without one: number of the key that sent the command"/>
        <field name="ruleLimit" id="30" type="int64" offset="160" description="With legs, its lower half is the number of their first row"/>
    </sbe:message>

    <sbe:message name="PageResult" id="104" blockLength="168" description="Answer of a read with rows; the rows stand in the node's row memory">
        <field name="operation" id="1" type="uint8" offset="0"/>
        <field name="marks" id="2" type="uint8" offset="1"/>
        <field name="resultCode" id="3" type="uint16" offset="2"/>
        <field name="rowCount" id="4" type="int32" offset="4"/>
        <field name="sequence" id="5" type="int64" offset="8" description="Of the read"/>
        <field name="timestamp" id="6" type="int64" offset="16" description="Of the read"/>
        <field name="accountId" id="7" type="int64" offset="24" description="0 for trial_balance"/>
        <field name="rowPosition" id="8" type="int64" offset="32" description="Of the first row in the row memory"/>
        <field name="truncatedAt" id="9" type="int64" offset="40" description="Rows before this time are not in memory; 0: all are"/>
        <field name="bookDate" id="10" type="int32" offset="48"/>
        <field name="accountOrdinal" id="11" type="int32" offset="52" description="For the node, with the next two: how a history continues the page"/>
        <field name="olderDebit" id="12" type="int64" offset="56" description="Ordinal of the youngest debit that is not in memory; 0: none is needed"/>
        <field name="olderCredit" id="13" type="int64" offset="64"/>
        <field name="fromTimestamp" id="14" type="int64" offset="72" description="Of the command, as the fields after it: they lead to the next page"/>
        <field name="toTimestamp" id="15" type="int64" offset="80"/>
        <field name="rowLimit" id="16" type="int32" offset="88"/>
        <field name="flags" id="17" type="uint16" offset="92"/>
        <field name="hasLostRows" id="18" type="uint8" offset="94" description="1: rows before truncatedAt can be lost or unreadable, and not only too old"/>
    </sbe:message>

    <sbe:message name="ClosingResult" id="105" blockLength="168" description="Answer of balances_at">
        <field name="operation" id="1" type="uint8" offset="0"/>
        <field name="marks" id="2" type="uint8" offset="1"/>
        <field name="resultCode" id="3" type="uint16" offset="2"/>
        <field name="sequence" id="4" type="int64" offset="8" description="Of the read"/>
        <field name="timestamp" id="5" type="int64" offset="16" description="Of the read"/>
        <field name="accountId" id="6" type="int64" offset="24"/>
        <field name="debitsPending" id="7" type="int64" offset="32"/>
        <field name="debitsPosted" id="8" type="int64" offset="40"/>
        <field name="creditsPending" id="9" type="int64" offset="48"/>
        <field name="creditsPosted" id="10" type="int64" offset="56"/>
        <field name="bookDate" id="11" type="int32" offset="64"/>
    </sbe:message>

    <sbe:message name="DeclineResult" id="106" blockLength="168" description="Outcome of a command that was declined by its amount; begins as PostingResult does">
        <field name="operation" id="1" type="uint8" offset="0"/>
        <field name="marks" id="2" type="uint8" offset="1"/>
        <field name="resultCode" id="3" type="uint16" offset="2"/>
        <field name="reason" id="4" type="uint16" offset="4"/>
        <field name="leg" id="40" type="uint8" offset="6" description="Number of the leg that was declined; 0: none, or there is only one"/>
        <field name="sequence" id="5" type="int64" offset="8"/>
        <field name="timestamp" id="6" type="int64" offset="16"/>
        <field name="idLo" id="7" type="uint64" offset="24"/>
        <field name="idHi" id="8" type="uint64" offset="32"/>
        <field name="amount" id="9" type="int64" offset="40" description="Amount that was checked; -1: all there is"/>
        <field name="available" id="10" type="int64" offset="48" description="Most that would have been accepted; of exists_with_different_amount the first amount"/>
        <field name="ruleLimit" id="11" type="int64" offset="56" description="Limit behind it; 0: none"/>
    </sbe:message>

    <sbe:message name="NameResult" id="120" blockLength="168" description="Answer of set_name and lookup_name, if it is ok">
        <field name="operation" id="1" type="uint8" offset="0"/>
        <field name="marks" id="2" type="uint8" offset="1"/>
        <field name="resultCode" id="3" type="uint16" offset="2"/>
        <field name="sequence" id="4" type="int64" offset="8"/>
        <field name="timestamp" id="5" type="int64" offset="16"/>
        <field name="accountId" id="6" type="int64" offset="24"/>
        <field name="name" id="7" type="nameText" offset="32" description="Only zeros: there is none"/>
        <field name="owner" id="8" type="nameText" offset="96"/>
        <field name="ledger" id="9" type="uint32" offset="160"/>
        <field name="accountCode" id="10" type="uint16" offset="164"/>
        <field name="transferCode" id="11" type="uint16" offset="166"/>
    </sbe:message>

    <sbe:message name="OrderResult" id="121" blockLength="168" description="Answer of a call on an order that exists; begins as PostingResult does">
        <field name="operation" id="1" type="uint8" offset="0"/>
        <field name="marks" id="2" type="uint8" offset="1"/>
        <field name="resultCode" id="3" type="uint16" offset="2"/>
        <field name="reason" id="4" type="uint16" offset="4" description="Why the order is declined; 0: it is not"/>
        <field name="legs" id="5" type="uint8" offset="7" description="Number of rows: of lookup_order, and of a call on a cart"/>
        <field name="sequence" id="6" type="int64" offset="8"/>
        <field name="timestamp" id="7" type="int64" offset="16"/>
        <field name="idLo" id="8" type="uint64" offset="24" description="Of the first posting or the decline that this call made or repeats; of a read, of the order"/>
        <field name="idHi" id="9" type="uint64" offset="32"/>
        <field name="amount" id="10" type="int64" offset="40"/>
        <field name="payer" id="11" type="int64" offset="48" description="The first one"/>
        <field name="payee" id="12" type="int64" offset="56" description="The first one"/>
        <field name="captured" id="13" type="int64" offset="64"/>
        <field name="fee" id="14" type="int64" offset="72"/>
        <field name="net" id="15" type="int64" offset="80"/>
        <field name="refunded" id="16" type="int64" offset="88"/>
        <field name="disputed" id="17" type="int64" offset="96"/>
        <field name="chargedBack" id="18" type="int64" offset="104"/>
        <field name="reserved" id="19" type="int64" offset="112"/>
        <field name="stepAmount" id="20" type="int64" offset="120" description="Amount of this call"/>
        <field name="available" id="21" type="int64" offset="128" description="Most that would have been accepted; -2^63: the amount was not declined"/>
        <field name="ledger" id="22" type="uint32" offset="136"/>
        <field name="code" id="23" type="uint16" offset="140"/>
        <field name="attempt" id="24" type="uint16" offset="142"/>
        <field name="state" id="25" type="uint8" offset="144" description="OrderState"/>
        <field name="postings" id="26" type="uint8" offset="145" description="Number of postings that this call has made"/>
        <field name="events" id="27" type="uint16" offset="146" description="Of lookup_order: all events, also those without a row"/>
        <field name="legPosition" id="28" type="int32" offset="148" description="Number of the first row. Of a call without rows, and of any call on the TCP port: bits 0 to 31 of otherFees"/>
        <field name="ruleVersion" id="29" type="uint32" offset="152"/>
        <field name="nextAttempt" id="31" type="uint16" offset="156" description="Attempt that is evaluated anew; 0: none"/>
        <field name="bound" id="32" type="uint8" offset="158" description="As in PostingResult"/>
        <field name="otherFeesHi" id="33" type="uint8" offset="159" description="Bits 32 to 39 of otherFees: returned fees on top, and standing fees of disputes"/>
        <field name="feeRefunded" id="30" type="int64" offset="160"/>
    </sbe:message>

    <sbe:message name="OrderEventRow" id="122" blockLength="168" description="Row of lookup_order: one event of the timeline">
        <field name="kind" id="1" type="uint8" offset="0" description="OrderEvent.Kind"/>
        <field name="round" id="11" type="uint8" offset="1" description="Of the outcome of a dispute, from version 5 of the rules on"/>
        <field name="resultCode" id="2" type="uint16" offset="2"/>
        <field name="attempt" id="3" type="uint16" offset="4"/>
        <field name="feeReturned" id="12" type="uint8" offset="6" description="1: with this outcome, the fee of the dispute is returned"/>
        <field name="byChannel" id="15" type="uint8" offset="7" description="1: the payment, authorization or capture is a fact of the channel"/>
        <field name="timestamp" id="4" type="int64" offset="8"/>
        <field name="amount" id="5" type="int64" offset="16"/>
        <field name="fee" id="6" type="int64" offset="24"/>
        <field name="idLo" id="7" type="uint64" offset="32"/>
        <field name="idHi" id="8" type="uint64" offset="40"/>
        <field name="bookDate" id="9" type="int32" offset="48"/>
        <field name="text" id="10" type="referenceText" offset="52" description="Number of the step"/>
        <field name="payer" id="13" type="int64" offset="152" description="0: the step has named none"/>
        <field name="payee" id="14" type="int64" offset="160"/>
    </sbe:message>

    <sbe:message name="OrderStepRow" id="125" blockLength="168" description="Row of lookup_order: more of the event before it">
        <field name="timeoutS" id="1" type="uint32" offset="0" description="Of a raise"/>
        <field name="text" id="2" type="referenceText" offset="32" description="Next part of its metadata"/>
    </sbe:message>

    <sbe:message name="OrderPartyRow" id="123" blockLength="168" description="Row of an order: one payer, or one payee with its figures">
        <field name="side" id="1" type="uint32" offset="4" description="0: payer; 1: payee"/>
        <field name="accountId" id="2" type="int64" offset="8"/>
        <field name="amount" id="3" type="int64" offset="16"/>
        <field name="reserved" id="4" type="int64" offset="24"/>
        <field name="captured" id="5" type="int64" offset="32"/>
        <field name="fee" id="6" type="int64" offset="40"/>
        <field name="refunded" id="7" type="int64" offset="48"/>
        <field name="feeRefunded" id="8" type="int64" offset="56"/>
        <field name="disputed" id="9" type="int64" offset="64"/>
        <field name="chargedBack" id="10" type="int64" offset="72"/>
        <field name="kept" id="11" type="int64" offset="80"/>
        <field name="rule" id="12" type="ruleName" offset="88" description="Its own fee rule; only zeros: none"/>
        <field name="ruleVersion" id="13" type="uint32" offset="120"/>
    </sbe:message>

    <sbe:message name="OrderTermsRow" id="124" blockLength="168" description="First row of an order: the fee rule, and the next part of the metadata">
        <field name="rule" id="1" type="ruleName" offset="0"/>
        <field name="text" id="2" type="referenceText" offset="32"/>
        <field name="kept" id="3" type="int64" offset="136" description="What the payees keep"/>
        <field name="otherFees" id="4" type="int64" offset="144" description="As in OrderResult"/>
    </sbe:message>

    <sbe:message name="OrderChannelRow" id="126" blockLength="168" description="Last row of an event that has a number of its channel">
        <field name="channel" id="1" type="int64" offset="0"/>
        <field name="text" id="2" type="channelText" offset="8"/>
    </sbe:message>

    <sbe:message name="OrderNameResult" id="127" blockLength="168" description="Answer of find_order; begins as PostingResult does">
        <field name="operation" id="1" type="uint8" offset="0"/>
        <field name="marks" id="2" type="uint8" offset="1"/>
        <field name="resultCode" id="3" type="uint16" offset="2"/>
        <field name="sequence" id="4" type="int64" offset="8"/>
        <field name="timestamp" id="5" type="int64" offset="16"/>
        <field name="scope" id="6" type="scopeText" offset="24" description="As in OrderCommand"/>
        <field name="text" id="7" type="referenceText" offset="56" description="Number of the order"/>
    </sbe:message>

    <!-- Rows of pages. A row of a statement is a TransferResult frame, and behind it a BalanceRow without a header -->

    <sbe:message name="BalanceRow" id="111" blockLength="32" description="The statement's account after the transfer">
        <field name="debitsPending" id="1" type="int64" offset="0"/>
        <field name="debitsPosted" id="2" type="int64" offset="8"/>
        <field name="creditsPending" id="3" type="int64" offset="16"/>
        <field name="creditsPosted" id="4" type="int64" offset="24"/>
    </sbe:message>

    <sbe:message name="UnconfirmedRow" id="113" blockLength="24" description="Of the statement's account, in fields that the TransferResult of a row does not need. Mark 64: the account needs confirmation">
        <field name="unconfirmed" id="1" type="int64" offset="8" description="After the transfer"/>
        <field name="change" id="2" type="int64" offset="16"/>
    </sbe:message>

    <sbe:message name="TrialBalanceRow" id="112" blockLength="168" description="Row of trial_balance: sums of all accounts of a ledger and code, 128 bits each">
        <field name="ledger" id="1" type="uint32" offset="0"/>
        <field name="code" id="2" type="uint16" offset="4"/>
        <field name="debitsPendingLo" id="3" type="uint64" offset="8"/>
        <field name="debitsPendingHi" id="4" type="uint64" offset="16"/>
        <field name="debitsPostedLo" id="5" type="uint64" offset="24"/>
        <field name="debitsPostedHi" id="6" type="uint64" offset="32"/>
        <field name="creditsPendingLo" id="7" type="uint64" offset="40"/>
        <field name="creditsPendingHi" id="8" type="uint64" offset="48"/>
        <field name="creditsPostedLo" id="9" type="uint64" offset="56"/>
        <field name="creditsPostedHi" id="10" type="uint64" offset="64"/>
    </sbe:message>
</sbe:messageSchema>
