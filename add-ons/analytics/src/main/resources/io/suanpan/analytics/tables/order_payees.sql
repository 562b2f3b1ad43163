-- Each payee of each order as it is now, with its own figures.
-- Those are its last row in payee_changes, plus what has happened without the order's number, as in orders.
with newest as (
    select scope, number, max(sequence) as sequence from order_changes group by all
), payees as (
    from newest join payee_changes using (sequence)
), returns as (
    select sequence, payee, sum(amount) filter (role = 'sale') as sale_back, sum(amount) filter (role = 'fee') as fee_back
    from (select distinct p.sequence, p.payee, back.timestamp, back.amount, leg.role
        from postings back
        join postings leg on leg.transfer_id = back.reference_id
        join payees p on p.number = leg.order_number and p.scope is not distinct from leg.scope and p.ledger = leg.ledger
            and p.payee = if(leg.role = 'sale', leg.credit_account_id, leg.debit_account_id)
        where back.kind in ('refund', 'reverse') and back.sequence > p.as_of_sequence)
    group by all
), authorisations as (
    select payment_id, credit_account_id as payee, sum(remaining) as held from holds where role = 'sale' group by all
)
select o.book_date, o.ledger, o.time, o.scope, o.number, o.state, o.payer, p.payee, p.rule, p.rule_version, p.amount,
    coalesce(held, p.reserved)::bigint as reserved, p.captured, p.fee, (p.refunded + coalesce(sale_back, 0))::bigint as refunded,
    (p.fee_refunded + coalesce(fee_back, 0))::bigint as fee_refunded, p.disputed, p.charged_back,
    (p.kept - coalesce(sale_back, 0) + coalesce(fee_back, 0))::bigint as kept
from orders o
join payees p on p.number = o.number and p.scope is not distinct from o.scope
left join returns r on r.sequence = p.sequence and r.payee = p.payee
left join authorisations a on a.payment_id = o.payment_id and a.payee = p.payee
