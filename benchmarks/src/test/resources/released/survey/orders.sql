-- The columns of the tables and views of format 4, with their positions and types, and the values of each.
select table_name as source, column_name as key, ordinal_position || ' ' || data_type as cells from information_schema.columns
where table_name in ('orders', 'order_changes', 'repeated_references')
union all
select source, key, string_agg(json_extract_string(line, key), ';' order by json_extract_string(line, key))
from (select source, line, unnest(json_keys(line)) as key from (
    select 'orders' as source, to_json(t) as line from orders t
    union all select 'order_changes', to_json(t) from order_changes t))
group by source, key order by all;
