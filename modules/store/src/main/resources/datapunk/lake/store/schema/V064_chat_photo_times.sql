-- When a picture, video or sound without a time of day was first sent in a chat. The photos consumer derives it.
-- stored: the time of the file's item, as in photo_part. sent: the stored time of the message, in milliseconds.
create table chat_photo_time (
    shard_key  int     not null,
    id         uuid    not null,
    stored     bigint  not null,
    sent       bigint  not null,
    wall_clock boolean not null,
    primary key (shard_key, id, stored)
);
create index chat_photo_time_sent on chat_photo_time (sent);

select fence_tables();

-- Updates the rows of the files on some UTC days, or of all if that is null, and returns the files that have changed.
-- Messages name files as in attached_files. Only hash joins are allowed, because the planner cannot estimate the rows.
create function update_chat_photo_times(shard int, days int[]) returns setof uuid
language sql set enable_nestloop = off set enable_mergejoin = off set jit = off as $$
    with sources as materialized (
        select c.*, min(c.id::text) over same = max(c.id::text) over same as is_unique
        from (select * from chat_file_source where shard_key = $1
              union all
              -- Consumers run before an import ends and records its sources.
              select * from find_chat_files($1, (select array_agg(id) from import
                                                 where shard_key = $1 and status in ('queued', 'running', 'waiting')),
                                            '{media,chat}')) c
        where c.certainty > 0 and c.name <> no_attachment_key()
          and c.stream in (select id from stream where shard_key = $1 and feed = 'media')
        window same as (partition by c.name)
    ), files as materialized (
        select distinct c.id, c.t
        from (select * from sources where $2 is null or item_day_of(t) = any ($2) offset 0) c
        where exists (select from stored_item i
                      where c.t = '-infinity' and i.shard_key = $1 and i.stream = c.stream and i.t = '-infinity' and i.id = c.id
                      offset 0)
           or exists (select from stored_item i
                      where isfinite(c.t) and i.shard_key = $1 and i.stream = c.stream and i.t = c.t and i.id = c.id
                        and i.attributes ?& '{timeFrom,dateOnly}'
                      offset 0)
    ), mentions as materialized (
        select i.parent, i.t, i.attributes ? 'utcAssumed' as wall_clock, a ->> 'folder' <> '' as has_folder,
               attachment_key(a ->> 'folder', a ->> 'name') as name
        from stored_item i
        cross join jsonb_path_query(i.attributes, '$.attachments[*]') a
        where exists (select from files) and i.shard_key = $1 and isfinite(i.t) and i.media is not null
          and i.stream = any (array(select id::int from stream where shard_key = $1 and kind = 'chat'))
    ), matched as materialized (
        -- Two exports of a conversation can give one name to the files of different messages.
        select c.id, c.t, m.t as sent, m.wall_clock,
               min(c.id::text) over same = max(c.id::text) over same or min(m.t) over same = max(m.t) over same as is_certain
        from sources c
        join mentions m using (name)
        where m.parent = any (c.conversations) or c.conversations = '{}' and c.is_unique and m.has_folder
        window same as (partition by name, m.parent)
    ), wanted as materialized (
        select distinct on (id, t) id, case when isfinite(t) then mail_millis(t) else 9223372036854775807 end as stored,
               mail_millis(sent) as sent, wall_clock
        from matched m
        join files using (id, t)
        -- A date in the file's name stays if it is before the day of the message in every time zone.
        where is_certain and (t = '-infinity' or sent < t + interval '1 hour' * case when wall_clock then 24 else 36 end)
        order by id, t, m.sent, wall_clock
    ), removed as (
        delete from chat_photo_time p
        where p.shard_key = $1 and ($2 is null or item_day_of(photo_time(p.stored)) = any ($2))
          and not exists (select from wanted w where w.id = p.id and w.stored = p.stored)
        returning id
    ), written as (
        insert into chat_photo_time
        select $1, * from wanted except select * from chat_photo_time where shard_key = $1
        on conflict on constraint chat_photo_time_pkey do update set sent = excluded.sent, wall_clock = excluded.wall_clock
        returning id
    )
    select id from removed union select id from written
$$;
