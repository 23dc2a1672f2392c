-- The pending deletions of one account or of all, as rows of DeletedData. What goes with something else is left out.
with due as (
    select * from removal_log where pending and account = coalesce(?::int, account)
), forgotten as (
    select d.shard_key, d.id, d.name, l.at from due l join live_device d on (account, kind, subject) = (shard_key, 'device', md5(id))
), parts (account, type, name, identity, at) as (
    select account, replace(kind, 'hidden', 'hidden-item'),
           (select m ->> 'kind' from jsonb_array_elements(value) m
            order by m ->> 'attached', m ->> 'kind' in ('chat', 'call', 'message') desc, m ->> 'kind' limit 1), subject, at
    from due where kind in ('item', 'hidden') and not value @> '[{"conversation": true}]'
    union all
    select account, case kind when 'item' then 'conversation' else 'hidden-conversation' end, '', subject, at
    from due where kind in ('item', 'hidden') and value @> '[{"conversation": true}]'
    union all
    select account, 'period', replace(subject, '/', ' to '), subject, at from due where kind = 'period'
    union all
    select account, case c.value ->> 'kind' when 'set-note' then 'note' else 'link' end, '', (c.value - 'text')::text, l.at
    from due l join correction c on (account, kind, subject) = (shard_key, 'edit', md5(id::text))
    union all
    select account, 'import', '', subject, at
    from due join import on (account, kind, subject) = (shard_key, 'import', md5(id::text)) where status <> 'replaced'
    union all
    select account, 'kinds', (select string_agg(k, ',') from jsonb_array_elements_text(value -> 'kinds') k), '', at
    from due where kind = 'kinds'
    union all
    select shard_key, 'device', name, id, at from forgotten
    union all
    select account, 'device-day', d.name, subject, at
    from due
    join journal j on (account, kind, subject) = (j.shard_key, 'journal', md5(j.id::text))
    join live_device d on (d.shard_key, d.id) = (j.shard_key, j.device)
    where (d.shard_key, d.id) not in (select shard_key, id from forgotten)
    union all
    select account, kind, '', '', at from due where kind in ('chat-files', 'immich-data', 'member')
)
select a.name, p.type, p.name, count(distinct identity), max(at)
from parts p join account a on a.shard_key = p.account
group by a.shard_key, p.type, p.name
order by a.shard_key, max(at), p.type, p.name
