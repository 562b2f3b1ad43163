// Names of accounts, ledgers and codes. A page shows those that are known; main.js then loads those that it asked for.
const MOST_KNOWN = 10000;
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
