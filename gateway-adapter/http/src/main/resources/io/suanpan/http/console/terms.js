// Names and result codes of the API in words. What is not here is shown as the API has it.
import { t } from './text.js';

const TERMS = {
  standalone: t('Standalone node'), leader: t('Leader'), follower: t('Follower'), candidate: t('Candidate'),
  standby: t('Standby'),
  transfer: t('Transfer'), hold: t('Hold'), capture: t('Capture'), increment: t('Increment'), release: t('Release'),
  pay: t('Transfer'), refund: t('Refund'), reverse: t('Reversal'), confirm: t('Confirmation'), unconfirm: t('Confirmation taken back'),
  payment: t('Payment'), authorization: t('Authorization'), dispute: t('Dispute'), dispute_won: t('Dispute won'),
  dispute_lost: t('Dispute lost'), cancellation: t('Cancellation'), expiry: t('Expired'),
  raise: t('Raise'), authorization_failed: t('Refused by the channel'), refund_failed: t('Refund failed'),
  capture_failed: t('Capture failed'), reversal: t('Reversal'), fee: t('Fee'), cover: t('Cover for a fee'),
  order_needs_ids: t('A command with an id has paid this number'), belongs_to_order: t('This belongs to an order'),
  dispute_fee: t('Dispute fee'), order_disputed: t('The order has a dispute'), order_cancelled: t('The order is cancelled'),
  held: t('Open'), captured: t('Captured'), released: t('Released'), expired: t('Expired'),
  accounts: t('Accounts'), holds: t('Open holds'), groups: t('Account groups'), velocities: t('Daily limits'),
  closed: t('Closed'), debit_frozen: t('Debits frozen'), credit_frozen: t('Credits frozen'),
  debits_must_not_exceed_credits: t('Debits must not exceed credits'),
  credits_must_not_exceed_debits: t('Credits must not exceed debits'),
  exceeds_credits: t('Not enough money'),
  exceeds_debits: t('Receiver is at its limit'),
  exceeds_velocity_amount: t('Daily amount exceeded'),
  exceeds_velocity_count: t('Too many debits today'),
  exceeds_hold_amount: t('More than the hold allows'),
  exceeds_original_amount: t('More than can be refunded'),
  debit_account_not_found: t('Payer does not exist'),
  credit_account_not_found: t('Receiver does not exist'),
  debit_account_closed: t('Payer is closed'),
  credit_account_closed: t('Receiver is closed'),
  debit_account_frozen: t('Payer is frozen'),
  credit_account_frozen: t('Receiver is frozen'),
  hold_not_found: t('Hold does not exist'),
  hold_expired: t('Hold has expired'),
  hold_already_captured: t('Hold is already captured'),
  hold_already_released: t('Hold is already released'),
  original_not_found: t('Original does not exist'),
  id_already_failed: t('Retry of a declined payment'),
  already_reversed: t('Reversed before it arrived'),
  book_date_must_advance: t('The book date is already this date or later'),
  book_date_too_far: t('This book date is too far ahead'),
  day_cut_needed: t('The books have no date yet: set day-cut.at and day-cut.zone'),
  order_not_paid: t('Nothing of the order is paid'),
  order_not_found: t('The order does not exist'),
  steps_exhausted: t('The order has as many steps as it can have'),
  previous_attempt_not_declined: t('An earlier attempt is still in effect'),
  account_not_found: t('The account does not exist'),
  velocities_exhausted: t('There is no room for more daily limits'),
  out_of_bounds: t('Outside the restrictions of the key'),
  names_exhausted: t('There is no room for more names'),
  rule_not_found: t('Fee rule does not exist'),
  book_date_not_closed: t('This book date is not over, or is before the first day-cut'),
  book_date_forgotten: t('This book date has left the memory; use suanpan export'),
};

/** In a refund the money goes back, so the debited account is not the payer's. */
const OF_REFUNDS = {
  debit_account_frozen: t('The account of a payee or a fee is frozen'),
  debit_account_closed: t('The account of a payee or a fee is closed'),
  credit_account_frozen: t('The account that gets the money back is frozen'),
  credit_account_closed: t('The account that gets the money back is closed'),
  exceeds_credits: t('The account of a payee or a fee has too little money'),
  exceeds_debits: t('The account that gets the money back is at its limit'),
  refund_failed: t('The channel has failed the last attempt. Confirm again for a new one'),
};

/** By the end of the `type` of an HTTP error. */
const PROBLEMS = {
  key_revoked: t('The key is revoked'), key_expired: t('The key has expired'), role_too_low: t('The role of the key does not allow this'),
  out_of_bounds: TERMS.out_of_bounds, rate_exceeded: t('The key has sent too many requests'), overloaded: t('The node is overloaded'),
  read_only: t('The node refuses payments'), no_leader: t('The cluster is electing a leader'), not_ready: t('The node is not ready'),
  not_the_leader: t('This member is not the leader'), stopped: t('The node has stopped'),
};

export const term = name => TERMS[name] ?? name;
export const backReason = result => OF_REFUNDS[result] ?? term(result);
/** Reason why a step of some kind was declined. */
export const reasonOf = (kind, result) => ['refund', 'reverse', 'cancellation'].includes(kind) ? backReason(result) : term(result);
/** An HTTP error in the page's language, because its own text is English; undefined = there are no words for it. */
export const problemOf = error => PROBLEMS[error.answer?.type?.match(/\w+$/)];

/** A posting of an order is called by its step. The node tells the role, by which a fee stands out from the money of that step. */
export function postingName({ step, role, kind }) {
  if (role === 'dispute_fee') return term(role);
  return ['fee', 'cover'].includes(role) ? `${term(step)}: ${term(role)}` : term(step ?? kind);
}
