-- Declines by reason, as a share of all attempts to pay or to reserve money on that day.
-- Captures, releases and refunds are no attempts, and neither are repeats.
with attempts as (
    select book_date, ledger, code, reason from declines where operation in ('transfer', 'pay', 'entry', 'hold', 'pay_order')
    union all
    select book_date, ledger, arg_min(code, timestamp), null
    from (select book_date, ledger, code, sequence, timestamp, payment_id from payments
            where operation not in ('capture', 'capture_order', 'fail_capture', 'reverse_order')
          union all
          select book_date, ledger, code, sequence, timestamp, payment_id from hold_changes where kind = 'hold')
    group by book_date, ledger, payment_id
), counts as (
    select book_date, ledger, code, reason, count(*) as declines, sum(count(*)) over (partition by book_date, ledger, code) as attempts
    from attempts
    group by book_date, ledger, code, reason
)
select book_date, ledger, code, reason, declines, attempts, round(10000 * declines / attempts) / 100 as percent
from counts
where reason is not null
order by book_date, ledger, code, declines desc, reason
