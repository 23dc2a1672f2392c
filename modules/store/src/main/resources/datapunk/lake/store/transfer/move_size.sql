-- Builds the query for the size of an account in these tables. Sizes by column do not read values that are out of line.
select 'select sum(bytes) from (' || string_agg(part, ' union all ') || ') parts'
from (
    select format('select sum(%s) as bytes from %s where shard_key = %s',
                  string_agg(format('coalesce(pg_column_size(%I), 0)::bigint', a.attname), ' + '), t.name, ?::int) as part
    from unnest(?::text[]) as t(name)
    join pg_attribute a on a.attrelid = t.name::regclass and a.attnum > 0 and not a.attisdropped
    group by t.name
) parts
