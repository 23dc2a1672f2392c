-- The time of the first and last record of some kinds ($4) on each UTC day of some periods ($2 to $3, milliseconds), and
-- whether it is a date or a wall-clock time, to which no zone applies. $5: whether to skip the files of chats.
with skipped as materialized (
    select id from chat_file
    where $5 and shard_key = $1 and not elsewhere
      and stream = any (array(select id from stream where shard_key = $1 and kind = any ($4)))
    union all
    select id from importing_chat_files($1, $4) where $5
)
select mail_millis(e.t),
       s.kind <> 'message' and (select i.attributes ?| array ['utcAssumed', 'floating', 'allDay'] from item i
                                where i.shard_key = $1 and i.stream = s.id and i.t = e.t limit 1) is true
from stream s
cross join unnest($2::bigint[], $3::bigint[]) g(first, beyond)
join item_day d on d.shard_key = $1 and d.stream = s.id and d.day >= g.first / 86400000 and d.day < g.beyond / 86400000
cross join lateral (select min(i.t) as first, max(i.t) as last from item i
                    where i.shard_key = $1 and i.stream = s.id and i.t between day_first(d.day) and day_last(d.day)
                      and s.feed <> 'netflix' and i.id not in (table skipped)
                    union all
                    select min(i.t), max(i.t) from item i
                    where s.feed = 'netflix' and i.shard_key = $1 and i.stream = s.id and i.t between day_first(d.day) and day_last(d.day)
                      and i.id not in (table skipped)
                      and not is_background(s.feed, i.attributes, (select play_choice($1)))) b
cross join lateral (values (b.first), (nullif(b.last, b.first))) e(t)
where s.shard_key = $1 and d.keys > 0 and e.t is not null and s.kind = any ($4)
