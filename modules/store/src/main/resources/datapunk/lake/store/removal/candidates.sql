-- The marks that a content may have under other options, or under another name of a conversation.
with asked as (
    select ?::int as shard, ?::uuid as content, ?::text as format, mark_options(?::jsonb) as options, ?::int[] as chats
), earlier as (
    select g.id, mark_options(g.options) as options
    from asked a join reading g on g.shard_key = a.shard and g.content = a.content
    order by g.complete desc, g.records desc
    limit 1
), marks as (
    select r.*, nullif(r.options, '')::jsonb as chosen
    from asked a join removed_item r on r.shard_key = a.shard and (r.conversation or not r.any_time)
), found as (
    -- If the user chose different values for two files, their times are taken as right.
    select r.*, r.options as pass, false as renamed
    from asked a, marks r
    where r.options <> '' and (a.format = any (r.formats) or r.formats = '{}')
      and (r.options <> a.options or r.spared <> '{}')
      and (r.content = a.content or r.chosen || a.options::jsonb = a.options::jsonb || r.chosen)
    union
    select r.*, e.options, false
    from asked a, earlier e, marks r
    where e.options <> a.options and (r.options = e.options or r.spared = '{}')
      and (e.id = any (r.readings)
           or r.stream in (select stream from support, asked, earlier where shard_key = shard and reading_id = earlier.id))
    union
    select r.*, p.options, true
    from asked a, marks r, lateral (
        values (a.options), (coalesce(nullif(r.options, ''), '{}'))
        union
        select mark_options(g.options) from reading g where r.options = '' and g.shard_key = a.shard and g.format = a.format
    ) p(options)
    where r.stream = any (a.chats) and not (r.carried and r.entry in (select entry from marks where context is not null))
)
select r.entry, r.id, mail_millis(r.t), r.conversation, r.pass,
       case when r.options <> r.pass then 3 + r.carried::int when r.carried then 2 when r.content = a.content then 0 else 1 end,
       r.renamed, case when r.renamed then r.context end
from asked a, found r
where not r.renamed or r.context is not null or not r.conversation and a.format = 'whatsapp'
