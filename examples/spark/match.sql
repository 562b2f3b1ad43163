-- Differences between the postings of a channel's account on one book date and its bill, by the rules of suanpan reconcile.
with moved as (
    select sequence, amount, reference as number, scope, order_number,
        case when role = 'dispute' then if(debit_account_id = :account, 'chargeback_reversal', 'chargeback')
             when step = 'refund_failed' then if(debit_account_id = :account, 'refund', null)
             when step in ('capture_failed', 'reversal') then if(credit_account_id = :account and kind != 'transfer', 'payment', null)
             when debit_account_id = :account and kind in ('transfer', 'capture') then 'payment'
             when credit_account_id = :account and kind in ('refund', 'reverse') then 'refund' end as kind,
        if(step in ('refund_failed', 'capture_failed', 'reversal'), 'undone', 'success') as status
    from postings
    where book_date = :date and :account in (debit_account_id, credit_account_id) and reference is not null),

-- A hold is a pending payment, or a failed one once it has ended. Beside its capture it says nothing.
held as (
    select scope, reference as number, min(struct(if(kind = 'hold', 'pending', 'failed') as status, amount)) as state
    from hold_changes h
    where book_date = :date and debit_account_id = :account and reference is not null and kind in ('hold', 'release', 'expiry', 'reverse')
        and not exists (select 1 from moved m where m.kind = 'payment' and m.scope <=> h.scope and m.number = h.reference)
    group by all),

-- The postings of one call add up. Only a refund has an order beside its own number.
sides as (
    select true as ours, kind, scope, nullif(order_number, number) as order_number, number, status, sum(amount) as amount
    from moved where kind is not null group by sequence, kind, scope, order_number, number, status
    union all
    select true, 'payment', scope, null, number, state.status, state.amount from held
    union all
    select false, kind, scope, nullif(order_number, coalesce(refund_number, order_number)), coalesce(refund_number, order_number),
        status, amount
    from bill),

-- A bill shows the failure of a refund or a sale by lacking it, or by a failed row. A failed row beside its paid row takes that back.
counted as (
    select *, row_number() over (partition by kind, scope, order_number, number, amount, ours, status order by amount) as nth,
        count_if(status = 'undone') over alike as failures, count_if(not ours and status = 'success') over alike as billed,
        least(count_if(status = 'undone') over alike,
            greatest(0, sum(if(status != 'success', 0, if(ours, 1, -1))) over alike)) as lacking
    from sides
    window alike as (partition by kind, scope, order_number, number, amount)),
judged as (
    select ours, kind, scope, order_number, number, amount,
        case when ours and status = 'success' and nth <= lacking then 'failed'
             when not ours and status = 'failed' and nth <= greatest(failures - lacking, billed) then 'undone' else status end as status
    from counted where status != 'undone' or nth > lacking),

-- One row of each side is a pair. Of several, only equal ones are.
placed as (
    select *, if(status != 'undone' and count_if(ours) over same = 1 and count_if(not ours) over same = 1, '', concat_ws(' ', status,
        amount, row_number() over (partition by kind, scope, order_number, number, amount, ours, status order by amount))) as pair
    from judged
    window same as (partition by kind, scope, order_number, number, status = 'undone')),
pairs as (
    select kind, scope, order_number, number, max(amount) filter (where ours) as our_amount,
        max(amount) filter (where not ours) as their_amount, max(status) filter (where ours) as our_status,
        max(status) filter (where not ours) as their_status
    from placed group by kind, scope, order_number, number, pair)

select case when our_status is null then 'only_theirs' when their_status is null then 'only_ours'
            when our_status != their_status then 'status_differs' else 'amount_differs' end as outcome, *
from pairs
where if(their_status is null, our_status in ('success', 'undone'), not (our_status <=> their_status and our_amount = their_amount))
