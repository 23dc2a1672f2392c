-- The number of removed entries, with a page of them or with one. Titles are read only for the page.
with asked as (
    select ?::int as shard, ?::text as entry
), entries as materialized (
    select r.entry, max(r.removed) as removed
    from asked a
    join removed_item r on r.shard_key = a.shard and a.entry is null
    group by r.entry
    union all
    select r.entry, max(r.removed)
    from asked a
    join removed_item r on r.shard_key = a.shard and r.entry = a.entry
    group by r.entry
), listed as materialized (
    select entry, entry in (select h.entry from removal_hold h, asked a
                            where h.holder = any ('{trash:media,trash:note,trash:message,trash:chat,trash:document}')
                              and h.shard_key = a.shard
                            except
                            select h.entry from removal_hold h, asked a where h.holder = 'user' and h.shard_key = a.shard) as is_trashed
    from entries
    order by 2, removed desc, entry
    offset ? limit ?
), page as (
    select r.entry, e.is_trashed, (array_agg(r.kind order by r.attached, r.kind not in ('chat', 'call', 'message'), r.kind = 'call', r.kind))[1] as kind,
           bool_or(r.conversation) as conversation, bool_and(r.deleted) as deleted, max(r.removed) as removed,
           coalesce((array_agg(i.title order by r.attached, r.kind in ('chat', 'call', 'message') desc, i.stated desc) filter (where i.title is not null))[1], '') as title
    from asked a
    cross join listed e
    cross join lateral (select * from removed_item where entry = e.entry and shard_key = a.shard offset 0) r
    left join lateral (
        select left(i.title, 300) as title, i.stated from hidden_item i
        where i.shard_key = a.shard and i.stream = r.stream and i.t = r.t and i.id = r.id
        union all
        (select left(i.title, 300), i.stated from stored_item i
         where r.conversation and (a.entry is not null or not r.deleted)
           and i.shard_key::bigint = a.shard and i.stream = r.stream and i.parent = r.id
         order by i.t desc limit 1)
        union all
        -- Re-reading may have corrected its time.
        select left(i.title, 300), i.stated from hidden_item i
        where r.any_time and not r.conversation and not r.deleted and i.shard_key = a.shard and i.stream = r.stream and i.id = r.id
        union all
        select left(i.title, 300), i.stated from item_shown(a.shard, r.stream, r.t, r.id) i where a.entry is not null
    ) i on true
    group by r.entry, e.is_trashed
)
select (select count(*) from entries), p.entry, p.kind, p.title, p.deleted, p.removed, p.conversation, p.is_trashed
from (select) one
left join page p on true
order by p.is_trashed, p.removed desc, p.entry
