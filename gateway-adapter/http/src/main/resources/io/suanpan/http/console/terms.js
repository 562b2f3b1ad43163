// Names and result codes of the API in words. What is not here is shown as the API has it.
import { t } from './text.js';

const TERMS = {
  standalone: t('Standalone node'), leader: t('Leader'), follower: t('Follower'), candidate: t('Candidate'),
  standby: t('Standby'),
  transfer: t('Transfer'), hold: t('Hold'), capture: t('Capture'), increment: t('Increment'), release: t('Release'),
  refund: t('Refund'), reverse: t('Reversal'),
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
  book_date_not_closed: t('This book date is not closed'),
  book_date_forgotten: t('This book date has left the memory; use suanpan export'),
};

export const term = name => TERMS[name] ?? name;
