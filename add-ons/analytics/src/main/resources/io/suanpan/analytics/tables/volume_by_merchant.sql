-- Volume and fees by day and merchant. A merchant is each account that receives a sale.
-- The transfer code tells sales from top-ups and payouts. A failed capture or a reversal lowers the volume of its own day.
with later_fees as (
    select sequence, if(kind = 'transfer', debit_account_id, credit_account_id) as account_id, if(kind = 'transfer', amount, -amount) as fees
    from postings
    where role = 'fee' and (step = 'capture' and kind <> 'capture' or step = 'refund_failed' and kind = 'transfer'
        or step in ('capture_failed', 'reversal'))
), sales as (
    select book_date, ledger, credit_account_id, code, amount, fees
    from postings
    where role = 'sale' and kind in ('transfer', 'capture')
    union all
    select book_date, ledger, debit_account_id, code, -amount, null
    from postings
    where role = 'sale' and step in ('capture_failed', 'reversal')
    union all -- a step can correct the fees of a merchant that it pays nothing
    select o.book_date, o.ledger, f.account_id, o.code, null, f.fees
    from later_fees f
    join order_changes o on o.sequence = f.sequence and o.payer <> f.account_id
    anti join (from postings where role = 'sale' and kind = 'capture') sale
        on sale.sequence = f.sequence and sale.credit_account_id = f.account_id
    union all -- the files of earlier releases have no roles
    select book_date, ledger, credit_account_id, code, amount, fees
    from payments p
    semi join (select distinct book_date from postings where role is null and kind in ('transfer', 'capture')) earlier
        on p.book_date is not distinct from earlier.book_date
), sums as (
    select book_date, ledger, credit_account_id as account_id, code, count(fees) filter (amount is not null) as payments,
        coalesce(sum(amount), 0) as volume, coalesce(sum(fees), 0) as fees
    from sales
    group by all
)
select s.book_date, s.ledger, s.account_id, a.name, a.owner, s.code, payments, volume, fees, volume - fees as net
from sums s join accounts a using (account_id)
order by s.book_date, s.ledger, volume desc, s.account_id, s.code
