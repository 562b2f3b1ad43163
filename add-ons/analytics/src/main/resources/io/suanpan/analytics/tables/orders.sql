-- Each order as it is now, with the book date and time of its first change.
-- That is its last row in order_changes, plus what has happened without its number: refunds and reversals by id, releases and expiries.
with newest as (
    select * replace (first(book_date) over earliest as book_date, first(time) over earliest as time)
    from order_changes
    window earliest as (partition by scope, number order by sequence)
    qualify lead(sequence) over earliest is null
), returns as (
    select sequence, sum(amount) filter (role = 'sale') as sale_back, sum(amount) filter (role = 'fee') as fee_back
    from (select distinct n.sequence, back.timestamp, back.amount, leg.role -- a node that forgets ids can have used one twice
        from postings back
        join postings leg on leg.transfer_id = back.reference_id
        join newest n on n.number = leg.order_number and n.scope is not distinct from leg.scope and n.ledger = leg.ledger
        where back.kind in ('refund', 'reverse') and back.sequence > n.as_of_sequence)
    group by sequence
), authorisations as (
    select payment_id, sum(remaining) filter (role = 'sale') as held, bool_or(status = 'open') as is_open,
        bool_or(status = 'expired') as has_expired, sum(captures) as captures
    from holds
    where role is not null
    group by payment_id
), present as (
    select * replace (coalesce(held, reserved)::bigint as reserved, (refunded + coalesce(sale_back, 0))::bigint as refunded,
        (fee_refunded + coalesce(fee_back, 0))::bigint as fee_refunded)
    from newest left join returns using (sequence) left join authorisations using (payment_id)
)
select book_date, ledger, time, scope, number,
    case when state in ('cancelled', 'declined', 'disputed', 'charged_back', 'expired') then state
        when coalesce(is_open, state = 'authorized') then 'authorized'
        when captures = 0 then if(has_expired, 'expired', 'cancelled')
        when captures > 0 and captured = 0 then 'declined'
        when refunded = 0 then 'paid'
        when refunded < captured then 'partly_refunded'
        else 'refunded' end as state,
    if(state = 'authorized' and not is_open and captures > 0 and captured = 0, 'capture_failed', reason) as reason,
    attempt, payment_id, code, payer, if(payees > 1, null, payee) as payee, -- order_payees has those of a cart
    amount, reserved, captured, fee, net, refunded, fee_refunded, disputed, charged_back
from present
