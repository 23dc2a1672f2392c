-- conversation: id is the parent of the items that the mark removes.
-- options: the read options under which the item has this ID and time, as mark_options writes them; '' if unknown.
-- formats, content: the formats of the files that had it, and one of these files.
-- carried: it was derived from another mark of its entry, when a file was read differently.
-- spared: the payloads of other items, which got this ID and time under other options.
-- context: see chat_context. attachments: the files of its messages are deleted too, also in later exports.
alter table removed_item
    add column conversation boolean not null default false,
    add column options      text    not null default '',
    add column formats      text[]  not null default '{}',
    add column content      uuid,
    add column carried      boolean not null default false,
    add column spared       uuid[]  not null default '{}',
    add column context      jsonb,
    add column attachments  boolean not null default false,
    drop constraint removed_item_pkey,
    add primary key (shard_key, id, stream, t, options);

create index hidden_item_parent on hidden_item ((shard_key::bigint), stream, parent, t) where parent is not null;

-- Of a deleted period: the format and read options of each content that lost locations, by the content's ID.
alter table correction add column contents jsonb not null default '{}';

-- deleted_attachments: the entries of the deleted messages that it has skipped, by attachment_key.
-- lacks_attachments: some of its items were removed along with chats, so the next import reads it again.
alter table reading
    add column deleted_attachments jsonb   not null default '{}',
    add column lacks_attachments   boolean not null default false;

-- Its chats were removed with their attachments, and a re-read without chats removes them again.
alter table import add column without_attachments boolean not null default false;

-- Read options in one spelling, without those that the reader decides.
create function mark_options(options jsonb) returns text language sql immutable as $$
    select coalesce(jsonb_object_agg(key, value), '{}')::text from jsonb_each_text($1) where value <> 'auto'
$$;

-- What identifies a conversation under another name: the time and a 16-bit checksum of the plain text messages around
-- a time. The title is needed to compute the IDs that its messages had.
create function chat_context(shard int, parent uuid, t timestamptz) returns jsonb
language sql stable set enable_bitmapscan = off set jit = off as $$
    with near as (
        select n.*
        from stream s
        cross join lateral (
            with plain as not materialized (
                select i.t, i.title, i.body
                from stored_item i
                where i.shard_key::bigint = $1 and i.stream = s.id::int and i.parent = $2
                  and case when i.body <> '' and i.geom is null and strpos(i.body, chr(8296)) = 0
                           then not i.attributes ?| array['system', 'attachments', 'positionDeleted'] end)
            (select * from plain where t <= $3 order by t desc limit 16)
            union all
            (select * from plain where t > $3 order by t limit 16)) n
        where s.shard_key = $1 and s.kind = 'chat'
    )
    select jsonb_build_object('parent', $2, 'title', coalesce(max(title), ''), 'samples', jsonb_agg(jsonb_build_array(
               mail_millis(t), left(encode(sha256(convert_to(body, 'UTF8')), 'hex'), 4)) order by t))
    from near
    having count(*) > 0
$$;

-- A mark that is older than every use of an option was made under the default ones, unless it came with an export.
update removed_item r
set options = '{}',
    formats = array(select distinct g.format from reading g where g.shard_key = r.shard_key and g.id = any (
        r.readings || array(select s.reading_id from support s
                            where s.shard_key = r.shard_key and s.stream = r.stream
                              and s.day = greatest(floor(mail_millis(r.t) / 86400000.0), -2147483648)::int)))
where not r.any_time
  and not exists (select from import i where i.shard_key = r.shard_key and i.options <> '{}' and i.started < r.removed)
  and not exists (select from reading g where g.shard_key = r.shard_key and g.format = 'lake-export');

update correction c
set contents = (
    select coalesce(jsonb_object_agg(g.content, jsonb_build_array(g.format, mark_options(g.options))), '{}')
    from reading g
    where g.shard_key = c.shard_key and g.options <> '{}'
      and int8range(mail_millis((c.value ->> 'start')::timestamptz), mail_millis((c.value ->> 'end')::timestamptz))
          = any (g.deleted_periods))
where c.value ->> 'kind' = 'delete';
