-- Volume and fees by day and merchant. The merchant is the account that receives a payment.
-- The transfer code tells sales from top-ups and payouts.
with sums as (
    select book_date, ledger, credit_account_id as account_id, code, count(*) as payments, sum(amount) as volume, sum(fees) as fees
    from payments
    group by all
)
select s.book_date, s.ledger, s.account_id, a.name, a.owner, s.code, payments, volume, fees, volume - fees as net
from sums s join accounts a using (account_id)
order by s.book_date, s.ledger, volume desc, s.account_id, s.code
