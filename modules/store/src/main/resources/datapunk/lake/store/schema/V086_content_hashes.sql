-- Files and emails whose natural key is the same form a family, in which checksums tell them apart; see ItemFamilies.
-- The hash at a position of the attribute: 0 is the family, and the checksums follow.
-- Its length is checked apart from the pattern, in which {32} would make the function about four times as slow.
create function content_hash(attributes jsonb, number int) returns uuid language sql immutable as $$
    select case when octet_length($1 -> 'content hashes' ->> $2) = 33
                 and ($1 -> 'content hashes' ->> $2) collate "C" ~ '^x[0-9a-f]+$'
                then substr($1 -> 'content hashes' ->> $2, 2)::uuid end
$$;

create function content_checksums(attributes jsonb) returns uuid[] language sql immutable as $$
    select array_remove(array[content_hash($1, 1), content_hash($1, 2)], null)
$$;

create index item_family on item ((shard_key::bigint), content_hash(attributes, 0)) where attributes ? 'content hashes';
create index hidden_item_family on hidden_item ((shard_key::bigint), content_hash(attributes, 0))
    where attributes ? 'content hashes';
create index item_derived_id on item ((shard_key::bigint)) where media is not null and content_hash(attributes, 0) <> id;

-- A mark without checksums applies to every content with its natural key, because it is unknown which one was meant.
-- copies: it also applies to documents with the same bytes under other names.
alter table removed_item
    add column family    uuid,
    add column checksums uuid[]  not null default '{}',
    add column copies    boolean not null default false;

-- A checksum of the item, which the bytes must still have if their source has changed.
alter table media_file add column checksum uuid;

-- The checksum of the file from which a document's text was extracted. Older readers have stored no other.
create function extracted_checksum(shard int, item uuid) returns setof uuid language sql stable as $$
    select content from document_text d
    where (d.item, d.t, d.number, d.shard_key) = ($2, '-infinity', 0, $1) and type <> 'SCREENSHOT' and content is not null
    offset 0
$$;

-- The stored, hidden and deleted contents of some families, with their IDs.
create function family_members(shard int, families uuid[]) returns table (family uuid, id uuid, checksums uuid[])
language sql stable set enable_seqscan = off set enable_bitmapscan = off set jit = off as $$
    select r.family, r.id, r.checksums from removed_item r where r.shard_key = $1 and r.family in (select unnest($2))
    union
    select f.family, m.*
    from unnest($2) f(family)
    cross join lateral (
        select i.id, content_checksums(i.attributes) from stored_item i
        where i.shard_key::bigint = $1 and i.attributes ? 'content hashes' and content_hash(i.attributes, 0) = f.family
        union all
        select f.family, array[c] from extracted_checksum($1, f.family) c
        offset 0) m
    order by 1, 2
$$;

-- A hidden document still has its text.
update removed_item r set family = r.id, checksums = array(select extracted_checksum(r.shard_key, r.id))
where r.kind = 'document' and exists (select from extracted_checksum(r.shard_key, r.id));

-- A deleted file is known if it was only imported on its own and uncompressed: its content ID is its second checksum.
-- An erased name may have been that of a folder, so the key of the removed upload must prove it.
with known as (
    select r.shard_key, r.entry, array_agg(distinct l.content) as checksums
    from removed_item r
    cross join unnest(r.readings) n(reading)
    left join import_file l on l.shard_key = r.shard_key and l.reading_id = n.reading
    where r.deleted and r.kind in ('document', 'media')
    group by 1, 2
    having count(distinct r.id) = 1
       and bool_and((l.format in ('document', 'photo', 'video', 'sound') and (
               l.path !~* '/|\.gz$|^deleted-file-'
               or l.content in (select left(encode(sha256(decode(substring(key from '[0-9a-f]{64}'), 'hex')), 'hex'), 32)::uuid
                                from unnest(r.uploads) key))) is true)
)
update removed_item r set family = r.id, checksums = k.checksums
from known k
where r.shard_key = k.shard_key and r.entry = k.entry and r.readings <> '{}';
