// Words for a declined refund or cancellation. The ledger names no account, so this reads the accounts that the order has.
import { read, request } from './api.js';
import { leftOf } from './refunds.js';
import { backReason } from './terms.js';
import { amount, money, t } from './text.js';

/** @typedef {Record<string, any>} Row */

/**
 * Flag that causes each result, whether its account pays in a refund, and the sentence about that account.
 * @type {Record<string, [string, boolean, (account: string) => string]>}
 */
const BLOCKS = {
  debit_account_frozen: ['debit_frozen', true, account => t('Account {0} is frozen for debits.', account)],
  credit_account_frozen: ['credit_frozen', false, account => t('Account {0} is frozen for credits.', account)],
  debit_account_closed: ['closed', true, account => t('Account {0} is closed.', account)],
  credit_account_closed: ['closed', false, account => t('Account {0} is closed.', account)],
};
const OF_AMOUNTS = ['exceeds_original_amount', 'exceeds_credits', 'exceeds_debits'];

/** @type {(most: bigint | number | string, ledger: number) => string} */
export const refundable = (most, ledger) => BigInt(most) > 0n
  ? t('You can refund {0} to {1}.', amount(1, ledger), money(most, ledger)) : t('Nothing can be refunded now.');

/**
 * Accounts that get the fees of an order, or cover them. Null stands for those that are not known.
 * @type {(order: Row) => Promise<(string | null)[]>}
 */
async function loadFeeAccounts(order) {
  const versions = new Map([order, ...order.payees].filter(one => one.rule).map(one => [one.rule, one.rule_version]));
  /** @type {Row[]} */
  const rules = await Promise.all([...versions].map(([rule, version]) =>
    request('/v1/commands', /** @type {any} */ ({ method: 'POST', body: { op: 'lookup_rule', rule, version } })).catch(() => ({}))));
  const hasOthers = rules.some(rule => !rule.fees) || order.timeline.some((/** @type {Row} */ one) => one.kind === 'dispute' && one.fee);
  return [...new Set(rules.flatMap(rule => rule.fees ?? [])
    .flatMap((/** @type {Row} */ fee) => [fee.credit_account_id, fee.covered_by ?? []].flat().map(String))),
    ...hasOthers ? [null] : []];
}

/**
 * Accounts of an order. Each has the most that giving back an amount can take from it, and whether it can get money.
 * @type {(order: Row, minor: bigint) => Promise<Row[]>}
 */
async function loadParties(order, minor) {
  const shareOf = (/** @type {Row} */ payee) => leftOf(payee) < minor ? leftOf(payee) : minor;
  /** @type {{id: string | null, pays: bigint, gets?: boolean}[]} */
  const roles = [...order.payers.map((/** @type {Row} */ payer) => ({ id: String(payer.account), pays: 0n, gets: true })),
    ...order.payees.map((/** @type {Row} */ payee) => ({ id: String(payee.account), pays: shareOf(payee), gets: order.fee > 0 })),
    ...(await loadFeeAccounts(order)).map(id => ({ id, pays: id ? BigInt(order.fee) : 1n }))];
  const ids = [...new Set(roles.flatMap(role => role.id ?? []))];
  const { accounts: names = [] } = await request(`/v1/names?account_id=${ids}`).catch(() => ({}));
  return Promise.all([...Map.groupBy(roles, role => role.id)].map(async ([id, own]) => {
    const { name, owner } = names.find((/** @type {Row} */ one) => String(one.id) === id) ?? {};
    return { label: [id, name ?? owner].filter(Boolean).join(' '), account: id && await read(`/v1/accounts/${id}`).catch(() => null),
      pays: own.reduce((sum, role) => sum + role.pays, 0n), gets: own.some(role => role.gets) };
  }));
}

/**
 * Money that a refund can take from an account. Unlike `available`, it includes unconfirmed money and the credit limit.
 * @type {(account: Row) => bigint}
 */
const roomOf = account => BigInt(account.credits_posted) + BigInt(account.credit_limit)
  - BigInt(account.debits_posted) - BigInt(account.debits_pending);

/**
 * Names the accounts that can have caused a result. Empty if they are not certain, because the key cannot read one.
 * @type {(result: string, parties: Row[], ledger: number) => string}
 */
function blame(result, parties, ledger) {
  if (result in BLOCKS) {
    const [flag, isPaying, sentence] = BLOCKS[result];
    return parties.filter(({ account, pays, gets }) => (isPaying ? pays > 0n : gets) && account?.flags.includes(flag))
      .map(({ label }) => sentence(label)).join(' ');
  }
  const isShort = result === 'exceeds_credits';
  const suspects = parties.filter(({ account, pays, gets }) => isShort
    ? pays > 0n && (!account || (account.flags.includes('debits_must_not_exceed_credits') && roomOf(account) < pays))
    : gets && (!account || account.flags.includes('credits_must_not_exceed_debits')));
  if (!suspects.length || suspects.some(({ account }) => !account)) return '';
  const labels = suspects.map(({ label }) => label).join(', ');
  if (!isShort) return t('Account {0} cannot receive so much.', labels);
  return suspects.length > 1 ? t('One of these accounts has too little money: {0}.', labels)
    : t('Account {0} has too little money: {1}.', labels, money(roomOf(suspects[0].account), ledger));
}

/**
 * Says why the ledger has declined to give back an amount of an order, and which refund it would accept.
 * @type {(decline: Row, order: Row, minor: bigint) => Promise<string>}
 */
export async function explain({ op, result, available }, order, minor) {
  const isOfAccount = result in BLOCKS || result === 'exceeds_credits' || result === 'exceeds_debits';
  const cause = isOfAccount && blame(result, await loadParties(order, minor), order.ledger);
  const hasRange = op === 'refund_order' && OF_AMOUNTS.includes(result) && available != null;
  return [cause || t('{0}.', backReason(result)), hasRange && refundable(available, order.ledger)].filter(Boolean).join(' ');
}
