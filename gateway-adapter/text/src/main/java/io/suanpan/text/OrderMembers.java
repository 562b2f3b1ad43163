package io.suanpan.text;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.suanpan.engine.command.ChannelNumber;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.FieldType;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.OrderCodec;
import io.suanpan.engine.command.OrderTerms;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.command.RuleNames;
import io.suanpan.engine.wire.OrderFrames;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Parties and metadata of one command, and the rules for the members of a call on an order. Reusable; not thread-safe. */
final class OrderMembers {
    static final String ACCOUNT = "account";
    static final String AMOUNT = "amount";
    static final String WON = "won";
    static final String LOST = "lost";

    private final CommandMembers members;
    private List<Party> payers;
    private List<Party> payees;
    private Map<String, String> metadata;

    OrderMembers(final CommandMembers members) {
        this.members = members;
    }

    /** Reads {@code payers} or {@code payees}, whose value starts at the parser's current token. */
    void readParties(final JsonParser json, final Field side) throws IOException, TextFault {
        require(json.currentToken() == JsonToken.START_ARRAY, side, side.type().rule());
        final List<Party> parties = new ArrayList<>();
        final int most = side == Field.PAYERS ? OrderFrames.MOST_PAYERS : OrderFrames.MOST_PAYEES;
        while (json.nextToken() == JsonToken.START_OBJECT && parties.size() < most) {
            parties.add(readParty(json, side, "party " + (parties.size() + 1) + ": "));
        }
        require(json.currentToken() == JsonToken.END_ARRAY && !parties.isEmpty(), side, side.type().rule());
        if (side == Field.PAYERS) {
            payers = parties;
        } else {
            payees = parties;
        }
        members.set(side, 0, side.flags());
    }

    /** Reads {@code metadata}, whose value starts at the parser's current token. */
    void readMetadata(final JsonParser json) throws IOException, TextFault {
        final String rule = FieldType.METADATA.rule();
        require(json.currentToken() == JsonToken.START_OBJECT, Field.METADATA, rule);
        metadata = new HashMap<>();
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            final String key = json.currentName();
            require(json.nextToken() == JsonToken.VALUE_STRING && metadata.size() < OrderFrames.METADATA_BYTES, Field.METADATA, rule);
            if (metadata.put(key, json.getText()) != null) {
                throw members.judged(Field.METADATA, CommandMembers.shown(key) + ": appears twice");
            }
        }
        require(OrderCodec.isMetadata(metadata), Field.METADATA, rule);
    }

    /** Checks the members of a call together, and collects its terms. If one side is a list, the other becomes a list too. */
    OrderTerms conclude(final Operation operation) throws TextFault {
        requireRange(Field.ATTEMPT, OrderFrames.MOST_ATTEMPTS);
        requireRange(Field.ROUND, OrderFrames.MOST_ATTEMPTS);
        requireRange(Field.CODE, FieldType.U16.most());
        requireRange(Field.PAYER, Long.MAX_VALUE);
        requireRange(Field.PAYEE, Long.MAX_VALUE);
        requireRange(Field.CHANNEL, Long.MAX_VALUE);
        require(members.has(Field.CHANNEL) || !members.has(Field.CHANNEL_NUMBER), Field.CHANNEL,
            "is missing; it is the account of the channel that has given the channel_number");
        require(members.has(Field.CHANNEL_NUMBER) || !members.has(Field.CHANNEL), Field.CHANNEL_NUMBER,
            "is missing; add it, or leave the channel out");
        if (Operations.takesBack(operation) || operation == Operation.CANCEL_ORDER) {
            require(!isZero(Field.AMOUNT), Field.AMOUNT, "must be at least 1; leave it out for all that is left");
        }
        if (operation == Operation.CLOSE_DISPUTE && members.has(Field.AMOUNT)) {
            require(members.lo(Field.OUTCOME) == OrderFrames.WON && !isZero(Field.AMOUNT), Field.AMOUNT,
                "is the part that is won, so it must be at least 1, beside \"outcome\":\"won\"; leave it out for all or nothing");
        }
        concludeIncludedFees(operation);
        final boolean isRaise = operation == Operation.RAISE_ORDER;
        require(!isRaise || (members.lo(Field.AMOUNT) | members.lo(Field.TIMEOUT_S)) != 0, Field.AMOUNT,
            "must be at least 1, unless the call has a timeout_s");
        require(members.lo(Field.TIMEOUT_S) == 0 || isZero(Field.CAPTURE) || isRaise, Field.TIMEOUT_S,
            "only an authorization can expire; add \"capture\":false, or leave it out");
        require(!members.has(Field.PAYEES) || members.has(Field.AMOUNT), Field.AMOUNT, "is missing; it is the sum of payees");
        final boolean isPayment = operation == Operation.PAY_ORDER;
        require(isPayment || !members.has(Field.PAYEES) || payees.stream().allMatch(payee -> payee.rule().isEmpty()), Field.PAYEES,
            "only the payees of pay_order have a rule; leave it out");
        final String number = Objects.requireNonNullElse(members.text(Field.NUMBER), "");
        final String ofOrder = members.text(Field.ORDER_NUMBER);
        return new OrderTerms(Objects.requireNonNullElse(members.text(Field.SCOPE), ""), ofOrder == null ? number : ofOrder,
            ofOrder == null ? "" : number, (int) (members.lo(Field.ATTEMPT) | members.lo(Field.ROUND)),
            isPayment ? concludeSide(Field.PAYER, Field.PAYERS, payers) : List.of(),
            isPayment || members.has(Field.PAYEES) ? concludeSide(Field.PAYEE, Field.PAYEES, payees) : List.of(),
            members.lo(Field.FEE), members.has(Field.METADATA) ? metadata : Map.of(), isPayment ? 0 : members.lo(Field.PAYEE),
            members.has(Field.CHANNEL) ? new ChannelNumber(members.lo(Field.CHANNEL), members.text(Field.CHANNEL_NUMBER))
                : ChannelNumber.NONE);
    }

    /** No other amount than that of a fact has the surcharge, so there {@code false} is the same as no value. */
    private void concludeIncludedFees(final Operation operation) throws TextFault {
        final boolean isTrue = members.lo(Field.INCLUDES_FEES) != 0;
        final boolean isReversal = operation == Operation.REVERSE_ORDER;
        if (!members.has(Field.AMOUNT) || (!isReversal && members.lo(Field.BY_CHANNEL) == 0)) {
            require(!isTrue, Field.INCLUDES_FEES, isReversal ? "describes the amount of a fact of the channel; add an amount"
                : "describes the amount of a fact of the channel; add \"by_channel\":true and an amount");
            members.remove(Field.INCLUDES_FEES);
        }
        require(!isTrue || operation != Operation.PAY_ORDER || !(members.has(Field.PAYERS) || members.has(Field.PAYEES)),
            Field.INCLUDES_FEES, "must be false beside payers or payees; give their shares and the amount without the surcharge");
    }

    private Party readParty(final JsonParser json, final Field side, final String place) throws IOException, TextFault {
        final UnsignedText number = new UnsignedText();
        final Map<String, Long> values = new HashMap<>();
        String rule = "";
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            final String name = json.currentName();
            json.nextToken();
            if (side == Field.PAYEES && name.equals(Field.RULE.text())) {
                require(rule.isEmpty(), side, place + name + ": appears twice");
                rule = json.getText();
                require(json.currentToken() == JsonToken.VALUE_STRING && MemberRules.isRuleOrKey(rule), side,
                    place + name + ": " + RuleNames.RULE);
                continue;
            }
            if (!name.equals(ACCOUNT) && !name.equals(AMOUNT)) {
                throw members.judged(side, place + CommandMembers.shown(name) + ": unknown field; a party has account and amount"
                    + (side == Field.PAYEES ? ", and a payee can have a rule" : ""));
            }
            if (!number.decimal(json.getTextCharacters(), json.getTextOffset(), json.getTextLength()) || number.hi() != 0
                || number.lo() < 1) {
                final boolean isLargeUnit = name.equals(AMOUNT) && CommandMembers.hasFraction(json.getText());
                throw members.judged(side, place + name + ": " + (isLargeUnit ? CommandMembers.SMALLEST_UNIT : fromOneTo(Long.MAX_VALUE)));
            }
            if (values.put(name, number.lo()) != null) {
                throw members.judged(side, place + name + ": appears twice");
            }
        }
        if (values.size() < 2) {
            throw members.judged(side, place + (values.containsKey(ACCOUNT) ? AMOUNT : ACCOUNT) + ": is missing");
        }
        return new Party(values.get(ACCOUNT), values.get(AMOUNT), rule);
    }

    private List<Party> concludeSide(final Field single, final Field several, final List<Party> parties) throws TextFault {
        if (members.has(single) == members.has(several)) {
            throw members.judged(single, members.has(single) ? "cannot be combined with " + several.text() + "; leave one of them out"
                : "is missing; pay_order needs it, or " + several.text());
        }

        final long amount = members.lo(Field.AMOUNT);
        if (members.has(several)) {
            final BigInteger sum = parties.stream().map(party -> BigInteger.valueOf(party.amount()))
                .reduce(BigInteger.ZERO, BigInteger::add);
            if (!sum.equals(BigInteger.valueOf(amount))) {
                throw members.judged(several, "their amounts must add up to amount, which is " + amount + "; they add up to " + sum);
            }
            return parties;
        }
        if (!members.has(Field.PAYERS) && !members.has(Field.PAYEES)) {
            return List.of();
        }
        final Party only = new Party(members.lo(single), amount);
        members.set(single, 0, 0);
        return List.of(only);
    }

    /** Returns true if a member is given, as 0 or false. */
    private boolean isZero(final Field member) {
        return members.has(member) && members.lo(member) == 0;
    }

    private void requireRange(final Field member, final long most) throws TextFault {
        if (isZero(member) || members.lo(member) > most) {
            throw members.judged(member, fromOneTo(most));
        }
    }

    private void require(final boolean isKept, final Field member, final String rule) throws TextFault {
        if (!isKept) {
            throw members.judged(member, rule);
        }
    }

    private static String fromOneTo(final long most) {
        return "must be an integer from 1 to " + most;
    }
}
