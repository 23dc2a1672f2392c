-- attached: the item is marked as an attachment of its entry, so it stays or returns if another item uses it.
-- names: how the items that stay have named this deleted file; see AttachmentNames.
alter table removed_item
    add column attached boolean not null default false,
    add column names uuid[] not null default '{}';

-- Why an entry is hidden. It is shown again when its last holder lets go. An entry without rows is held by the user.
-- holder: 'user', the ID of a selection, or 'trash:' and a kind for the trash of a source.
-- weight: how many of the items in a selection's preview the entry stands for.
create table removal_hold (
    shard_key int  not null,
    holder    text not null,
    entry     text not null,
    weight    int  not null default 0,
    primary key (holder, shard_key, entry)
);
create index removal_hold_entry on removal_hold (entry, shard_key);

-- The items that are shown although a copy of them is in the trash of its source.
-- is_chosen: the user has restored it. Otherwise an imported export has said so, which any file of the source outranks.
create table untrashed_item (
    shard_key int         not null,
    id        uuid        not null,
    t         timestamptz not null,
    is_chosen boolean     not null,
    primary key (shard_key, id, t)
);

set local lake.fence = off;

insert into removal_hold
select e.shard_key, e.selection::text, m.entry, count(*)
from selection_item e
cross join lateral (
    select entry from removed_item r
    where r.shard_key = e.shard_key and r.id = e.item and not r.conversation and not r.deleted
      and (r.any_time or r.t in ('-infinity', mail_time(e.millis)))
    limit 1) m
where e.is_hidden
group by 1, 2, 3;

-- total and done now count what goes, which includes what the members take along.
-- members: the number of rows in selection_item. position: the last of them that the action has dealt with.
-- name: that of a selected person, until their records are deleted. spared, spared_kinds: what the user has unticked.
alter table selection
    drop column hidden,
    add column members int not null default 0,
    add column position int not null default 0,
    add column name text not null default '',
    add column spared text[] not null default '{}',
    add column spared_kinds text[] not null default '{}';
update selection set members = total, position = done;

-- weight: the member and what it takes along.
alter table selection_item drop column is_hidden, add column weight int not null default 1;

-- Whether the source says that this copy of an item is in its trash. A document has only its path to say so.
create function is_in_trash(attributes jsonb) returns boolean language sql immutable as $$
    select $1 @> '{"trashed": true}' or $1 @> '{"isTrashed": true}'
        or jsonb_exists_any($1 -> 'X-Gmail-Labels', '{Trash,Bin,Papierkorb}')
        or $1 @> '{"status": "deleted"}' and $1 -> 'guid' is not null
        or $1 ->> 'path' ~* ('(^|/)((#recycle|@Recycle|\$RECYCLE\.BIN|\.Trash(es|-\d+)?|\.local/share/Trash'
                             '|Takeout/Drive/(Trash|Bin|Papierkorb))/|\.trashed-\d+-[^/]+$)')
$$;

create index item_trash on item ((shard_key::bigint), stream) where is_in_trash(attributes);
create index hidden_item_file_name on hidden_item (
    shard_key,
    left(coalesce(attributes ->> 'folder', ''), 200),
    (left(attributes ->> 'fileName', 200) collate "C")
) where media is not null;

-- Earlier releases left the trash of sources, and the attachments of hidden items, in view. See SourceTrash.
alter table import add column trash_due boolean not null default false;
update import set trash_due = true where status in ('done', 'failed', 'cancelled');
update removed_item set attachments = true where not deleted and kind in ('chat', 'call', 'note', 'post');

set local lake.fence = default;
select fence_tables();

-- The marks that the removal log has for an entry of the kind 'item' or 'hidden', without the names of chats and uploads.
-- What only the trash of a source hides is left out, because the imports in a restored lake decide that.
create function entry_marks(shard int, kind text, entry text) returns table (marks jsonb) language sql stable as $$
    select jsonb_agg(jsonb_strip_nulls(
        to_jsonb(r) - '{shard_key, entry, deleted, readings, uploads, quotations}'::text[]
            || jsonb_build_object('context', r.context || '{"title": ""}')))
    from removed_item r
    where r.shard_key = $1 and r.entry = $3 and r.deleted = ($2 = 'item') and $2 in ('item', 'hidden')
      and (r.deleted or (select bool_and(holder like 'trash:%') from removal_hold h where h.entry = $3 and h.shard_key = $1) is not true)
$$;

-- The keys by which a note or post can name a photo or document: its ID, its folder and name, or its name in Keep's folder.
create function file_keys(id uuid, attributes jsonb) returns table (key uuid, folder text) language sql immutable as $$
    select k.key, p.folder
    from (select coalesce($2 ->> 'folder', path_folder($2 ->> 'path')) as folder,
                 coalesce($2 ->> 'fileName', split_part($2 ->> 'path', '/', -1)) as name) p,
         lateral (values ($1), (attachment_key(p.folder, p.name)),
                         (case when p.folder ~* 'keep|notiz' then attachment_key('/keep', p.name) end)) k(key)
    where k.key is not null
$$;

-- The entry with which an item or its conversation is hidden, or null.
create function hidden_with(shard int, stream int, t timestamptz, id uuid, parent uuid) returns text language sql stable as $$
    select r.entry from removed_item r
    where r.shard_key = $1 and r.id in ($4, $5) and r.stream = $2 and not r.deleted and (r.any_time or r.t = $3)
    order by r.conversation
    limit 1
$$;

-- The lines of an export that name the shown items with a trashed copy. It has the copies of all ages, and does not say
-- which is the newest.
create function untrashed_lines(shard int) returns table (id uuid, t timestamptz, line json) language sql stable as $$
    select id, t, json_build_object('type', 'untrashed-item', 'id', id,
                                    'time_ms', nullif(mail_millis(t), '-9223372036854775808'::bigint), 'chosen', bool_or(is_chosen))
    from (select id, t, is_chosen from untrashed_item where shard_key = $1
          union all
          select i.id, i.t, false from stream s join item i on i.shard_key::bigint = $1 and i.stream = s.id::int
          where s.shard_key = $1 and s.kind = 'media' and is_in_trash(i.attributes)) u
    group by id, t
$$;
