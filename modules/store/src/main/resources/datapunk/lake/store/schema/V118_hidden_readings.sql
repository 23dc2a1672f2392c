-- Whether all records of a parse result are hidden, so that its name and its rejected text must be too. Every day needs
-- enough hidden items. They could be another file's, so the items of the first days are compared one by one.
create function reading_is_hidden(shard int, reading uuid) returns boolean language plpgsql stable
set search_path from current as $$
declare
    days support[] := '{}';
    one support;
begin
    for one in select * from support s where s.shard_key = $1 and s.reading_id = $2 loop
        if one.stream not between -2147483648 and 2147483647 then -- points or measurements
            return false;
        elsif one.n > (select count(*) from hidden_item h
                       where h.shard_key = $1 and h.stream = one.stream::int and h.t between day_first(one.day) and day_last(one.day)) then
            return false;
        end if;
        if cardinality(days) < 3 then
            days := days || one;
        end if;
    end loop;
    return cardinality(days) > 0 and not exists (
        select from supported_items(days) i
        where not exists (select from hidden_item h where h.id = i.id and (h.shard_key, h.stream, h.t) = ($1, i.stream, i.t)));
end
$$;
