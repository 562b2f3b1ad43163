package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RuleNames;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.FeeRules;
import io.suanpan.engine.ledger.cache.OpenBatch;
import io.suanpan.engine.wire.FeeLines;
import io.suanpan.engine.wire.ReferenceFrames;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/** Rules of {@code set_rule}. The order of the guard clauses is the precedence of the results. */
public final class FeeRuleRules {
    private final Books books;
    private final FeeRules rules;
    private final OpenBatch batch;
    private final Evaluation evaluation;
    private final long[] lines = new long[Fee.MAX_LINES * FeeRules.ROW];
    /** Row of the account that receives each fee, from 1. */
    private final int[] receivers = new int[Fee.MAX_FEES + 1];

    public FeeRuleRules(final Books books, final OpenBatch batch, final Evaluation evaluation) {
        this.books = books;
        this.rules = books.feeRules;
        this.batch = batch;
        this.evaluation = evaluation;
    }

    /** Checks a command, and applies it if all checks pass. The evaluation's amount is the version. */
    public ResultCode apply(final UnsafeBuffer buffer, final int offset) {
        final int count = read(buffer, offset);
        for (int at = 0; at < count * FeeRules.ROW; at += FeeRules.ROW) {
            if (lines[at + FeeLines.FROM] == 0 && books.accounts.find(lines[at + FeeLines.ACCOUNT]) == AccountTable.NONE) {
                return ResultCode.ACCOUNT_NOT_FOUND;
            }
        }
        final ResultCode code = books.rules().has(RuleChange.FEES_BLOCK_NOTHING) ? checkAccounts(count) : ResultCode.OK;
        if (code != ResultCode.OK) {
            return code;
        }
        final int name = offset + RuleNames.NAME;
        int rule = rules.newest(RuleNames.key(buffer, name));
        if (rule != FeeRules.NONE && !rules.hasName(rule, buffer, name)) {
            return ResultCode.RULES_EXHAUSTED; // another name has the same key
        }
        if (rule == FeeRules.NONE
            || !Arrays.equals(lines, 0, count * FeeRules.ROW, rules.words, rules.lineAt(rule, 0), rules.lineAt(rule, rules.lines(rule)))) {
            if (!rules.hasRoom(count)) {
                return ResultCode.RULES_EXHAUSTED;
            }
            rule = rules.add(buffer, name, lines, count);
        }
        evaluation.amount = rules.version(rule);
        return ResultCode.OK;
    }

    /** Refuses a rule with which no payment could succeed. */
    private ResultCode checkAccounts(final int count) {
        final AccountTable accounts = books.accounts;
        int fee = 0;
        for (int at = 0; at < count * FeeRules.ROW; at += FeeRules.ROW) {
            if (lines[at + FeeLines.FROM] != 0) {
                continue;
            }
            final int receiver = accounts.find(lines[at + FeeLines.ACCOUNT]);
            final int cover = lines[at + FeeLines.COVER] == 0 ? receiver : accounts.find(lines[at + FeeLines.COVER]);
            final int base = (int) FeeLines.of(lines[at + FeeLines.RATE_OF]);
            receivers[++fee] = receiver;
            if (cover == AccountTable.NONE) {
                return ResultCode.ACCOUNT_NOT_FOUND;
            }
            if (books.ledger(receiver) != books.ledger(receivers[1]) || books.ledger(cover) != books.ledger(receiver)) {
                return ResultCode.ACCOUNTS_MUST_HAVE_THE_SAME_LEDGER;
            }
            if (base != 0 && receivers[base] == receiver) {
                return ResultCode.ACCOUNTS_MUST_BE_DIFFERENT;
            }
            if (accounts.has(receiver, AccountFlags.CLOSED)) {
                return ResultCode.FEE_ACCOUNT_CLOSED;
            }
        }
        return ResultCode.OK;
    }

    /** Copies the lines of a command. Returns their number. */
    private int read(final UnsafeBuffer buffer, final int offset) {
        final long sequence = CommandFrame.sequence(buffer, offset);
        int count = 0;
        int line = batch.detail(offset);
        while (line != OpenBatch.NONE && CommandFrame.sequence(buffer, line) - ReferenceFrames.distance(buffer, line) == sequence) {
            for (int word = 0; word < FeeLines.WORDS; word++) {
                lines[count * FeeRules.ROW + word] = FeeLines.word(buffer, line, word);
            }
            count++;
            line = batch.next(line);
        }
        return count;
    }
}
