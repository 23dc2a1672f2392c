-- The trips that the user has made in another program, with their local days. They count like added trips, before all edits.
create function imported_trips(shard int) returns table (first_day date, last_day date, name text) language sql stable as $$
    select (i.t at time zone 'UTC' + shift)::date, (greatest(i.t, i.t_end) at time zone 'UTC' + shift)::date,
           left(coalesce(i.title, ''), 200)
    from stream s
    cross join lateral (select * from current_item where shard_key = $1 and stream = s.id::int offset 0) i
    cross join make_interval(mins => coalesce(substring(i.attributes ->> 'utcOffsetMinutes' from '^-?[0-9]{1,3}$')::int, 0)) shift
    where s.shard_key = $1 and s.kind = 'memory' and s.feed = 'dawarich' and isfinite(i.t)
    order by i.attributes ->> 'updated_at', i.t, i.id, i.payload
$$;
