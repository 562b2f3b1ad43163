-- Authorisations that were never captured: they are still open, have expired, or were released or reversed.
select h.book_date, h.ledger, h.credit_account_id as account_id, a.name, a.owner, h.code, hold_id, reference, debit_account_id,
       amount + incremented as amount, status, h.time, expires_at, ended_at, scope, order_number
from holds h join accounts a on a.account_id = h.credit_account_id
where captures = 0 and role is distinct from 'fee'
order by h.book_date, h.ledger, amount desc, hold_id
