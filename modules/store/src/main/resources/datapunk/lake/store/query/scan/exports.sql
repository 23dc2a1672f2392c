-- Which fixes of some days each file states, and when it was first imported. A journal counts from its last message.
with contents as (
    select f.content, min(i.finished) as imported
    from import_file f
    join import i on i.shard_key = f.shard_key and i.id = f.import_id
    where f.shard_key = $1 and i.finished is not null and i.status <> 'undone'
    group by f.content
)
select s.stream, s.day, s.members, coalesce(j.last, (extract(epoch from c.imported) * 1000)::bigint)
from unnest($2::bigint[], $3::int[]) k(stream, day)
join support s on s.shard_key = $1 and s.stream = k.stream and s.day = k.day
left join reading r on r.shard_key = s.shard_key and r.id = s.reading_id
left join contents c on c.content = r.content
left join journal j on j.shard_key = s.shard_key and j.id = s.reading_id
where c.content is not null or j.id is not null
