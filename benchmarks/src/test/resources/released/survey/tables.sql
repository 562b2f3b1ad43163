-- The columns of all tables and views, with their positions and types.
select table_name, ordinal_position, column_name, data_type from information_schema.columns
where table_name in (
    'postings', 'payments', 'refunds', 'holds', 'hold_changes', 'declines',
    'accounts', 'closing_balances', 'trial_balances', 'names', 'book_dates', 'totals',
    'volume_by_merchant', 'decline_rate', 'refund_rate', 'uncaptured_holds', 'largest_movers')
order by all;
