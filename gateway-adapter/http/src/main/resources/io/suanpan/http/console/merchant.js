// Page of a merchant: its money and what that waits for, terms, reserve, payouts and disputes.
import { blocks, isAccountId } from './account.js';
import { read, useOnce } from './api.js';
import { h } from './dom.js';
import { disputeList } from './orders.js';
import {
  accountLink, accountName, badge, empty, facts, filter, heading, href, none, note, orderLink, pager, panel, payoutLink,
  refreshButton, table, tiles, when,
} from './parts.js';
import { dateOf, dayOf, loadPayouts } from './settlement.js';
import { readInBounds } from './story.js';
import { NONE, amount, currency, money, t } from './text.js';

export const PAYOUTS_A_PAGE = 31;
/** @type {Record<string, string[]>} */
const STATES = {
  reserved: ['warn', t('Waits for its bank file')],
  written: ['warn', t('Waits for the bank')], accepted: ['warn', t('Accepted by the bank')],
  paid: ['ok', t('Paid out')], debited: ['ok', t('Paid out')],
  rejected: ['bad', t('Rejected, not yet confirmed')], given_back: ['bad', t('Rejected, back on the account')],
  returning: ['bad', t('On its way back')], returned: ['bad', t('Returned, back on the account')],
  unclear: ['bad', t('Needs an operator')], mismatched: ['bad', t('Needs an operator')],
  carried: ['unknown', t('Carried forward')], expected: ['warn', t('Expected')],
  late: ['bad', t('Overdue: not settled yet')], held_back: ['bad', t('Held back')], paused: ['warn', t('Paused')],
  withheld: ['warn', t('Withheld')], waiting: ['warn', t('Waiting')], debt: ['warn', t('Covers a debt')],
  unknown: ['unknown', t('No settlement is known')], hidden: ['unknown', t('Not visible with this key')],
};
/**
 * Payouts that were given back, although no bank has rejected them.
 * @type {Record<string, string[]>}
 */
const NOT_REJECTED = { withdrawn: ['warn', t('Withdrawn before its bank file, back on the account')],
  released: ['warn', t('Withdrawn by an operator, back on the account')] };
/** @type {Record<string, string>} */
const ARREARS = { bad_row: t('Its row in the list of merchants is not valid.'), bad_account: t('An account of its row does not fit.'),
  bank_short: t('The bank account has too little money.'), declined: t('An account is frozen, closed or at its limit.'),
  unclear_payout: t('An earlier payout waits for an operator, or for money.'), lost_reserve: t('Its row no longer names its reserve account.'),
  unlisted: t('No list of merchants has this account.'), new_bank_account: t('An operator must confirm its new bank account.'),
  closed_bank_account: t('The bank has refused its bank account.') };
/** @type {Record<string, string>} */
const CARRIED = { withheld: t('The money waits for a confirmation.'), debt: t('The merchant has a debt.'),
  below_minimum: t('It is less than the minimum payout.'), nothing_due: t('Nothing was due.') };
/** @type {Record<string, string>} */
const CAUSES = { bill_awaited: t('The channel’s bill has not confirmed it yet.'),
  not_reconciled: t('No bill covers its source. An operator must confirm it.'),
  sale_not_yet_confirmed: t('The sale waits for the channel’s next bill.'),
  sale_not_confirmed: t('The channel has not confirmed this amount of the sale. An operator must decide.'),
  later_debit: t('Later refunds or disputes have taken it. It is paid with the sales of their dates.'),
  refund: t('The channel has made a refund. An operator must decide.'),
  chargeback: t('The channel has reported a chargeback. An operator must decide.') };

/** @typedef {Record<string, any>} Row */

/** @type {(payout: Row) => any} */
export function payoutState({ state, terms, cause, carried_because: because, given_back_because: back }) {
  const why = { held_back: ARREARS[terms?.held_back], carried: CARRIED[because], withheld: CAUSES[cause], waiting: CAUSES[cause] };
  const text = /** @type {Record<string, string>} */ (why)[state];
  const [level, name] = state === 'given_back' && NOT_REJECTED[back] || STATES[state];
  return [badge(level, name), text && h('small', ' ', text)];
}
/** @type {(payout: Row) => string} */
export const paydayOf = ({ state, payday: day }) => day && state !== 'withheld' ? dateOf(day) : NONE;
/** @type {(terms: Row) => string} */
export const reserveOf = terms => t('{0}% of payments, for {1} days', terms.reservePercent, terms.reserve_days);
/** @type {(account: Row) => bigint} */
const own = account => BigInt(account.credits_posted) - BigInt(account.debits_posted);

/** @type {(node: any, isKnown: boolean) => string} */
const orHidden = (node, isKnown) => node.key.bounds && !isKnown ? t('not visible') : NONE;

/** @type {(terms: Row) => string} */
export function cycleOf({ cycle, number }) {
  if (cycle === 'daily') return `T+${number}`;
  if (cycle === 'monthly') return t('Monthly, on day {0}', number);
  return cycle === 'paused' ? t('Paused') // 2024 began on a Monday
    : t('Each {0}', new Date(2024, 0, number).toLocaleDateString(document.documentElement.lang, { weekday: 'long' }));
}

/** @type {(id: string, before: string, next: string) => Promise<Row | null>} */
async function load(id, before, next) {
  const account = isAccountId(id) && await read(`/v1/accounts/${id}`);
  if (!account) return null;
  const page = await loadPayouts({ account_id: id, to_date: dayOf(before) > 1 && dateOf(dayOf(before) - 1), limit: PAYOUTS_A_PAGE, next });
  const reserve = page.terms?.reserve_account_id ?? page.payouts.find(payout => payout.reserve_account_id)?.reserve_account_id;
  return { ...page, account, payday: page.terms?.payday, reserve: reserve && await readInBounds(`/v1/accounts/${reserve}`) };
}

/** @type {(node: any, route: Row) => any[]} */
export function merchant(node, { id, before, next }) {
  const source = useOnce(`merchant ${id} ${before} ${next}`, () => load(id, before, next));
  return [
    heading([t('Merchant {0}', id), source.data && [accountName(id), blocks(source.data.account)]],
      h('a', { href: href({ page: 'orders', account: id }) }, t('Orders')),
      h('a', { href: href({ page: 'account', id }) }, t('Statement and limits')), refreshButton()),
    when(source, found => !found ? empty(t('There is no such account.')) : [
      figures(node, found), found.money && prospects(found),
      found.money?.waiting_for.length > 0 && causes(t('What the money waits for'), found.money.waiting_for, found.account.ledger),
      conditions(found), payouts(node, found, before),
      panel(t('Disputes'), null, disputeList(node, id))]),
  ];
}

/** @type {(node: any, found: Row) => any} */
const figures = (node, { account, terms, reserve, payday: day }) => tiles([
  [`${t('Balance')} · ${currency(account.ledger)}`, amount(own(account), account.ledger), own(account) < 0 && 'warn'],
  [t('Of it on hold or on its way'), amount(account.debits_pending, account.ledger)],
  [t('Reserve'), reserve ? amount(own(reserve), reserve.ledger) : orHidden(node, terms && !terms.reserve_account_id)],
  [t('Payday for today’s orders'), day ? dateOf(day) : orHidden(node, terms)]]);

/**
 * Parts of the balance that no hold has. Only the first two have a payday.
 * @type {(found: Row) => any}
 */
function prospects({ account: { ledger }, money: { available, not_due: notDue, waiting }, terms, payday: day }) {
  const isPaid = day && !terms.held_back;
  return panel(t('When does the merchant get it?'), null, facts([
    BigInt(available) < 0 ? [t('Deducted from later payouts'), money(available, ledger), 'warn']
      : [isPaid ? t('Available for the next payout') : t('Available, without a payday'), money(available, ledger)],
    [isPaid ? t('Due by {0}', dateOf(day)) : t('Not due yet'), money(notDue, ledger)],
    [t('Waiting, without a payday'), money(waiting, ledger), BigInt(waiting) > 0 && 'warn']]),
  BigInt(notDue) > 0 && note(t('A sale is paid only if the channel’s bill confirms it.')));
}

/** @type {(title: string, claims: Row[], ledger: number, remark?: any) => any} */
export const causes = (title, claims, ledger, remark) => panel(title, null, table(title, claims, [
  [t('Reason'), claim => CAUSES[claim.cause] ?? claim.cause],
  [t('Order'), ({ order_number: number, scope }) => number ? orderLink(number, scope) : NONE],
  [t('Source'), claim => Number(claim.source_account_id) ? accountLink(claim.source_account_id) : NONE],
  [t('Book date'), claim => claim.since ?? NONE],
  [t('Amount'), claim => money(claim.amount, ledger), 'number']]), remark);

/** @type {(found: Row) => any} */
const conditions = ({ account, terms, reserve }) => panel(t('Terms'), null,
  !terms ? note(t('No end-of-day run has listed this account as a merchant, or the key does not see its plan.')) : facts([
    terms.held_back && [t('Held back'), ARREARS[terms.held_back], 'bad'],
    [t('Cycle'), cycleOf(terms)],
    terms.minimum > 0 && [t('Minimum payout'), money(terms.minimum, account.ledger)],
    terms.reservePercent > 0 && [t('Kept in the reserve'), reserveOf(terms)],
    reserve && [t('Reserve account'), accountLink(reserve.id)]]));

/** @type {(node: any, found: Row, before?: string) => any} */
const payouts = (node, { payouts: rows, next, reserve }, before) => panel(t('Payouts'),
  filter(t('Before'), { type: 'date', name: 'before', value: before }),
  !rows.length ? none(node, before ? t('No payouts before {0}.', before) : t('No payouts.')) : table(t('Payouts'), rows, [
    [t('Payout'), payoutLink],
    [t('Payday'), paydayOf],
    [t('State'), payoutState],
    reserve && [t('Kept in the reserve'), payout => amount(-BigInt(payout.lines.reserve_kept ?? 0), payout.ledger), 'number'],
    reserve && [t('From the reserve'), payout => amount(payout.lines.reserve_released ?? 0, payout.ledger), 'number'],
    withheldColumn(rows),
    [t('Amount'), payout => h('b', money(payout.amount, payout.ledger)), 'number']]),
  pager('next', next));

/** @type {(rows: Row[]) => any} */
export const withheldColumn = rows => rows.some(payout => payout.lines.withheld)
  && [t('Withheld'), (/** @type {Row} */ payout) => amount(-BigInt(payout.lines.withheld ?? 0), payout.ledger), 'number'];
