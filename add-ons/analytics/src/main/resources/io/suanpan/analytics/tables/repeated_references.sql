-- Numbers that were paid more than once between the same accounts, which ids of your own allow. book_date is that of the last payment.
-- All captures of one hold or order are one payment. Refunds are not subtracted.
select max(book_date) as book_date, ledger, code, scope, coalesce(order_number, reference) as number, debit_account_id, credit_account_id,
    count(distinct if(operation in ('pay_order', 'capture_order'), 'order', coalesce(hold_id, payment_id))) as times,
    sum(amount) as total
from payments
where number <> '' and amount > 0
group by all
having times > 1
order by all
