package io.suanpan.engine.model;

import io.suanpan.engine.command.LedgerTable;
import io.suanpan.engine.command.Names;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultDetails;
import io.suanpan.engine.command.TableRows;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Names and owners, as docs/reference/names.md describes them. Keys are those of the digest. */
final class ModelNames {
    private static final long OF_ACCOUNT = 1;
    private static final long OWNER = 5;
    private static final int MOST_OF_CODES = 8_190;

    private final Map<Long, String> texts = new HashMap<>();
    private final UndoLog undo;
    private int mostOfAccounts;

    ModelNames(final int accounts, final UndoLog undo) {
        this.mostOfAccounts = accounts;
        this.undo = undo;
    }

    void enlarge(final TableRows wanted) {
        mostOfAccounts = Math.max(mostOfAccounts, wanted.of(LedgerTable.ACCOUNTS));
    }

    Result evaluate(final Stamped stamped, final ModelState state) {
        final Names asked = stamped.command().names();
        final long type = asked.subject().ordinal() + 1L;
        final ModelAccount account = type == OF_ACCOUNT ? state.account(asked.number()) : null;
        if (type == OF_ACCOUNT && account == null) {
            return stamped.decline(stamped.isRead() ? ResultCode.NOT_FOUND : ResultCode.ACCOUNT_NOT_FOUND);
        }
        final long subject = account == null ? asked.number() : account.ordinal();
        if (!stamped.isRead() && !set((asked.name() == null ? OWNER : type) << 32 | subject, asked)) {
            return stamped.decline(ResultCode.NAMES_EXHAUSTED);
        }
        final Names now = new Names(asked.subject(), asked.number(), texts.get(type << 32 | subject),
            account == null ? null : texts.get(OWNER << 32 | subject));
        return new Result(stamped.command().operation(), ResultCode.OK, stamped.sequence(), stamped.timestamp(), false, stamped.id(), 0,
            null, null, null, null, null, null, null, null, null, null, null, now, ResultDetails.NONE);
    }

    /** False = there is no room. */
    private boolean set(final long key, final Names asked) {
        final String text = asked.name() == null ? asked.owner() : asked.name();
        final long used = texts.keySet().stream().filter(other -> isOfAccount(other) == isOfAccount(key)).count();
        if (text.isEmpty()) {
            undo.remove(texts, key);
        } else if (texts.containsKey(key) || used < (isOfAccount(key) ? mostOfAccounts : MOST_OF_CODES)) {
            undo.put(texts, key, text);
        } else {
            return false;
        }
        return true;
    }

    private static boolean isOfAccount(final long key) {
        return key >>> 32 == OF_ACCOUNT || key >>> 32 == OWNER;
    }

    /** Words of each text in the digest. */
    List<long[]> rows() {
        return texts.entrySet().stream().map(text -> {
            final long[] words = new long[9];
            ByteBuffer.allocate(words.length * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(text.getKey())
                .put(text.getValue().getBytes(StandardCharsets.UTF_8)).clear().asLongBuffer().get(words);
            return words;
        }).toList();
    }
}
