-- Each hold, with the book date on which it was placed and with what has become of it until now.
with outcomes as (
    select hold_id,
           coalesce(sum(amount) filter (kind = 'increment'), 0) as incremented,
           coalesce(sum(amount) filter (kind = 'capture'), 0) as captured,
           count(*) filter (kind = 'capture') as captures,
           sum(pending) as remaining,
           arg_max(time + to_seconds(timeout_s), timestamp) filter (timeout_s is not null) as expires_at,
           arg_min(kind, timestamp) filter (ends_hold) as ended_by,
           min(time) filter (ends_hold) as ended_at
    from hold_changes
    group by hold_id
)
select book_date, ledger, sequence, time, timestamp, hold_id, payment_id, reference, code, debit_account_id, credit_account_id, amount,
       incremented, captured, captures, remaining,
       case ended_by when 'capture' then 'captured' when 'release' then 'released' when 'reverse' then 'reversed'
                     when 'expiry' then 'expired' else 'open' end as status,
       expires_at, ended_at, user_data_128, user_data_64, user_data_32, scope, order_number, role
from hold_changes join outcomes using (hold_id)
where kind = 'hold'
