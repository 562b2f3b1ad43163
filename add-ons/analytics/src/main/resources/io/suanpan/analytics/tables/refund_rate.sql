-- Refunds, reversals and cancellations by day and merchant, as a share of what the merchant has received on the same day.
-- Returned fees, disputes, and refunds and sales that have failed do not count.
with back as (
    from postings
    where kind in ('refund', 'reverse') and coalesce(step, '') not in ('refund_failed', 'capture_failed', 'reversal')
        and transfer_id not in (select reference_id from postings where step = 'refund_failed' and kind = 'refund')
), original as ( -- a node that forgets ids can have used one twice
    select transfer_id, arg_max(role, sequence) as role from postings where transfer_id in (select reference_id from back) group by 1
), sums as (
    select back.book_date, back.ledger, back.debit_account_id as account_id, back.code,
        count(distinct back.payment_id) as refunds, sum(back.amount) as refunded
    from back left join original on original.transfer_id = back.reference_id
    where coalesce(back.role = 'sale', original.role = 'sale', back.leg = 1)
    group by all
)
select s.book_date, s.ledger, s.account_id, a.name, a.owner, s.code, coalesce(payments, 0) as payments, coalesce(volume, 0) as volume,
    refunds, refunded, round(10000 * refunded / nullif(v.volume, 0)) / 100 as percent
from sums s
join accounts a on a.account_id = s.account_id
left join volume_by_merchant v on v.book_date is not distinct from s.book_date and v.account_id = s.account_id and v.code = s.code
order by s.book_date, s.ledger, refunded desc, s.account_id, s.code
