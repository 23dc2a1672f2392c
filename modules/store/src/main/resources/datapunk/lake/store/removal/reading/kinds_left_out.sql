-- Notes in readings and in their lines that the person wants nothing of these kinds any more. Activity samples are parts
-- of fixes where there are any. The caller counts the music or films that each reading has lost.
with counted as (
    select r.shard_key, r.id, r.left_out,
           array(select k from unnest(q.kinds || r.without) k where counts -> stored_kind(k) is not null group by k order by k)
               as without,
           least(greatest(r.records - r.rejected - r.deleted - r.left_out, 0), (
               select coalesce(sum(case when k in (select stored_kind(part) from unnest(r.without) part) then (
                   select sum(s.n) from support s join stream t on t.shard_key = s.shard_key and t.id = s.stream
                   where s.shard_key = r.shard_key and s.reading_id = r.id and t.kind = k)
                   else (counts ->> k)::bigint end), 0)
               from unnest(q.kinds) k
               where k <> all (r.without) and (k <> 'activity_sample' or counts -> 'fix' is null))
               -- The bookings and orders of emails go with these, and must be counted only once.
               + (select coalesce(sum((r.elements ->> ('#mail:' || k))::bigint * case
                             when 'message' = any (r.without) then -(k = any (q.kinds))::int
                             else ('message' = any (q.kinds) and k <> all (q.kinds))::int end), 0)
                  from unnest('{booking,purchase}'::text[]) k
                  where k <> all (r.without) and not (k = 'purchase' and (
                      'other_purchase' = any (r.without) or 'google_purchase' = any (r.without) and k = any (q.kinds))))
               + coalesce(q.plays[array_position(q.play_readings, r.id)], 0)
               + case when 'media' = any (q.kinds) and 'media' = any (r.without)
                      then stored_albums(r.shard_key, r.id) else 0 end
               + case when 'place' = any (q.kinds) and 'place' = any (r.without)
                      then (select coalesce(sum(n), 0) from stored_place_items(r.shard_key, array[r.id])) else 0 end) as n
    from (select ?::text[] as kinds, ?::uuid[] as play_readings, ?::bigint[] as plays) q,
         reading r, selected_counts(r.observations, r.elements) counts
    where r.shard_key = ? and r.id = any (?)
), noted as (
    update reading r set without = c.without, left_out = r.left_out + c.n
    from counted c where r.shard_key = c.shard_key and r.id = c.id
)
update import_file l
set left_out = l.left_out + c.n, rejected = l.rejected + c.n,
    stored = greatest(l.stored - c.n, 0),
    duplicate = l.duplicate - least(greatest(c.n - l.stored, 0), l.duplicate),
    superseded = greatest(l.superseded - greatest(c.n - l.stored - l.duplicate, 0), 0)
from counted c
where l.shard_key = c.shard_key and l.reading_id = c.id and l.status not in ('undone', 'replaced')
