-- The 20 accounts of each day and ledger whose posted balance has changed most. A positive change is a credit.
with sides as (
    select book_date, ledger, debit_account_id as account_id, amount as debit, 0 as credit from postings
    union all
    select book_date, ledger, credit_account_id, 0, amount from postings
), largest as (
    select book_date, ledger, account_id, sum(debit) as debits, sum(credit) as credits, credits - debits as change,
           row_number() over (partition by book_date, ledger order by abs(change) desc, account_id) as rank
    from sides
    group by book_date, ledger, account_id
    qualify rank <= 20 and change <> 0
)
select l.book_date, l.ledger, rank, l.account_id, a.name, a.owner, debits, credits, change
from largest l join accounts a using (account_id)
order by l.book_date, l.ledger, rank
