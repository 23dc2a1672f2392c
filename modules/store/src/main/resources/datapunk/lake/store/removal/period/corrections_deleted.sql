-- What the person said about a deleted time, which may name the place. An added move counts like a recorded one: if it
-- overlaps the period by more than five minutes or by half its length. An exclusion loses the points of the period.
with period as (
    select ?::int as shard, to_timestamp(?) as begins, to_timestamp(?) as ends
), exclusions as (
    select c.id, jsonb_agg(e.point order by e.number) filter (where not t.deleted) as points,
           min(t.time) filter (where not t.deleted) as at
    from period p
    join correction c on c.shard_key = p.shard and c.value ->> 'kind' = 'exclude-points' and c.at < p.ends
    cross join lateral jsonb_array_elements(c.value -> 'points') with ordinality e(point, number)
    cross join lateral (select time, time >= p.begins and time < p.ends as deleted
                        from (select (e.point ->> 'time')::timestamptz) v(time)) t
    group by c.id
    having bool_or(t.deleted)
), trimmed as (
    update correction c
    set value = jsonb_set(c.value, '{points}', e.points), at = e.at
    from period p, exclusions e
    where c.shard_key = p.shard and c.id = e.id and e.points is not null
)
delete from correction c
using period p
where c.shard_key = p.shard
  and case c.value ->> 'kind'
      when 'delete' then false
      when 'exclude-points' then c.id in (select id from exclusions where points is null)
      when 'move-photo' then c.id in (
          select e.id
          from photo_edits(p.shard) e
          join photo_part i on i.shard_key = p.shard and i.id = e.item
          join photo f on f.shard_key = p.shard and f.stored = i.photo_stored and f.id = i.photo_id
          where (i.stored = e.stored or f.file_id = e.item) and f.stored <> 9223372036854775807
            and f.t >= mail_millis(p.begins) and f.t < mail_millis(p.ends))
      when 'add-move' then (select overlap > interval '5 minutes' or 2 * overlap >= ends - c.at
                            from (select (c.value ->> 'end')::timestamptz) m(ends),
                                 lateral (select least(m.ends, p.ends) - greatest(c.at, p.begins)) o(overlap))
      else c.at >= p.begins and c.at < p.ends
  end
