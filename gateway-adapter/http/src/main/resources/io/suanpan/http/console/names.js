// Names of accounts, ledgers and codes. A page shows those that are known; main.js then loads those that it asked for.
const MOST_KNOWN = 10000;
/** Id of a settlement's command: prefix, epoch day, version, step, attempt with the account's top bit, account. See SettlementStep.java. */
const SETTLEMENT_ID = /^5e771e(..)-(....)-8(.)(..)-(....)-(.{12})$/;
/** Steps that belong to a payout: its hold, its reserve, its end, its notes and its return. */
const PAYOUT_STEPS = '0123456cd';
/** @type {Map<string, {name: ?string, owner: ?string}>} */
const accounts = new Map();
/** @type {Set<string>} */
const asked = new Set();
/** @type {Record<string, Map<number, string>>} */
let codes = {};

/** @type {(id: number | string) => {name?: ?string, owner?: ?string}} */
export function namesOf(id) {
  asked.add(String(id));
  return accounts.get(String(id)) ?? {};
}

/** @type {(list: 'ledgers' | 'account_codes' | 'transfer_codes', number: number) => string | undefined} */
export const nameOf = (list, number) => codes[list]?.get(number);

/**
 * Number of the payout that a record belongs to, or whose hold it ends; undefined = there is none.
 * @type {(record: Record<string, any>) => string | undefined}
 */
export function payoutOf({ id, hold_id: hold, original_id: original }) {
  const [, dayHi, dayLo, step, attempt, ...account] = [id, hold, original].map(one => SETTLEMENT_ID.exec(one)).find(Boolean) ?? [];
  if (!PAYOUT_STEPS.includes(step)) return undefined;
  const date = new Date(parseInt(dayHi + dayLo, 16) * 86400000).toISOString().slice(0, 10).replaceAll('-', '');
  return `${date}-${BigInt(`0x${attempt}`) % 2n << 62n | BigInt.asUintN(62, BigInt(`0x${account.join('')}`))}`;
}

/**
 * Ids of the accounts that were asked for since the last call.
 * @type {() => string[]}
 */
export function takeAsked() {
  const ids = [...asked].sort();
  asked.clear();
  return ids;
}

/**
 * Takes over an answer of /v1/names.
 * @type {(answer: Record<string, any[]>) => void}
 */
export function learn({ accounts: named, ...lists }) {
  if (accounts.size > MOST_KNOWN) accounts.clear();
  named.forEach(account => accounts.set(String(account.id), account));
  codes = Object.fromEntries(Object.entries(lists)
    .map(([list, rows]) => [list, new Map(rows.map(row => [row.ledger ?? row.code, row.name]))]));
}
