-- erased: data was deleted permanently, so caches must remove their copies instead of letting them expire.
alter table change add column erased boolean not null default false;

-- The keys of the uploads that were removed because they held nothing else. The same bytes are removed again.
alter table removed_item add column uploads text[] not null default '{}';

-- Whether all records of a parse result were deleted permanently.
create function reading_is_deleted(shard int, reading_id uuid) returns boolean language sql stable as $$
    select exists (select from reading r where r.shard_key = $1 and r.id = $2 and r.deleted > 0)
       and not exists (select from support s where s.shard_key = $1 and s.reading_id = $2)
$$;
