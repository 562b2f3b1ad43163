-- The values of each column, from the Parquet files of a release and from its journal.
select source, key, string_agg(json_extract_string(line, key), ';' order by json_extract_string(line, key)) as cells
from (select source, line, unnest(json_keys(line)) as key from (
    select 'postings' as source, to_json(t) as line from postings t
    union all select 'payments', to_json(t) from payments t
    union all select 'refunds', to_json(t) from refunds t
    union all select 'holds', to_json(t) from holds t
    union all select 'hold_changes', to_json(t) from hold_changes t
    union all select 'declines', to_json(t) from declines t
    union all select 'accounts', to_json(t) from accounts t
    union all select 'closing_balances', to_json(t) from closing_balances t
    union all select 'trial_balances', to_json(t) from trial_balances t
    union all select 'names', to_json(t) from names t
    union all select 'book_dates', to_json(t) from book_dates t
    union all select 'volume_by_merchant', to_json(t) from volume_by_merchant t
    union all select 'decline_rate', to_json(t) from decline_rate t
    union all select 'refund_rate', to_json(t) from refund_rate t
    union all select 'uncaptured_holds', to_json(t) from uncaptured_holds t
    union all select 'largest_movers', to_json(t) from largest_movers t))
group by source, key order by source, key;
