-- Refunds and reversals by day and merchant, as a share of what the merchant has received on the same day.
with movements as (
    select book_date, ledger, credit_account_id as account_id, code, amount as received, null as refunded from payments
    union all
    select book_date, ledger, debit_account_id, code, null, amount from refunds
), sums as (
    select book_date, ledger, account_id, code, count(received) as payments, coalesce(sum(received), 0) as volume,
           count(refunded) as refunds, sum(refunded) as refunded
    from movements
    group by all
    having refunds > 0
)
select s.book_date, s.ledger, s.account_id, a.name, a.owner, s.code, payments, volume, refunds, refunded,
       round(100 * refunded / nullif(volume, 0), 2) as percent
from sums s join accounts a using (account_id)
order by s.book_date, s.ledger, refunded desc, s.account_id, s.code
